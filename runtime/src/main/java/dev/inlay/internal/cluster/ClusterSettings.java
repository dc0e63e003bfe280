package dev.inlay.internal.cluster;

import dev.inlay.component.ComponentManifest;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How an instance takes part in a cluster.
 *
 * @param store a component of the category {@code cluster}
 * @param lease how long the others wait for an instance that has become silent
 * @param keys the instance's own keys; null for keys from the database
 * @param isClient whether it hosts nothing, and leaves all background work to the others
 * @param calls how it calls the actors of the other members
 */
public record ClusterSettings(
        ComponentManifest store, Duration lease, @Nullable ClusterKeys keys, boolean isClient, Calls calls) {

    public static final Duration DEFAULT_LEASE = Duration.ofSeconds(5);

    /** How the calls of actors travel between the members of one application. */
    public enum Calls {
        /** Through the internal port, unless the other member has none. */
        NETWORK,
        /** Through the internal port, and through the database while connections fail. */
        AUTO,
        /** Through the database. The internal port stays closed. */
        DATABASE
    }

    public ClusterSettings(ComponentManifest store, Duration lease, @Nullable ClusterKeys keys, boolean isClient) {
        this(store, lease, keys, isClient, Calls.NETWORK);
    }

    public ClusterSettings(ComponentManifest store, Duration lease, @Nullable ClusterKeys keys) {
        this(store, lease, keys, false);
    }
}
