package dev.inlay.internal.cluster.move;

import dev.inlay.component.ComponentManifest;
import java.time.Duration;
import java.util.List;

/**
 * From where to where the data of an application is moved.
 *
 * @param cluster the store of the cluster
 * @param locks its lock store
 * @param state its state store, which is opened only if the source has one
 * @param broker its broker, likewise
 * @param keptStore the store for actors and jobs that the application has configured, followed by its secret stores; empty for none
 * @param lease that of a member
 * @param patience how long an instance without the source waits for another one to begin
 */
public record MovePlan(
        MoveSource source,
        Request request,
        ComponentManifest cluster,
        ComponentManifest locks,
        ComponentManifest state,
        ComponentManifest broker,
        List<ComponentManifest> keptStore,
        Duration lease,
        Duration patience) {

    /** What the user has asked for. */
    public enum Request {
        /** Nothing, so the data moves only into a cluster in which the application has none. */
        NONE,
        /** One move, which adds to what the cluster has. */
        ONCE,
        /** One move for the files of each replica. */
        EACH_FILE
    }
}
