package dev.inlay.internal.cluster.move;

import dev.inlay.component.ComponentManifest;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The former stores of an application.
 *
 * @param name for messages
 * @param state null if the state stays where it is
 * @param replacedState the default store, if a configured one elsewhere replaces it, so that it must be empty; otherwise null
 * @param cluster where a former cluster would have its members and jobs; null if there cannot have been one
 * @param broker one on a server, which implements {@link dev.inlay.internal.pubsub.BacklogSource}; null for none
 * @param events null if the events stay where they are
 * @param file the one that has the state; null for a server
 * @param isMarkedAsMoved whether the files of this host have been moved, into whichever cluster
 */
public record MoveSource(
        String name,
        @Nullable ComponentManifest state,
        @Nullable ComponentManifest replacedState,
        @Nullable ComponentManifest cluster,
        @Nullable ComponentManifest broker,
        @Nullable EventFile events,
        @Nullable File file,
        boolean isMarkedAsMoved) {

    /**
     * A local file.
     *
     * @param changed null if this instance does not have the file
     * @param isOpen whether it has a connection, also one of this process
     */
    public record File(@Nullable Instant changed, Mono<Boolean> isOpen) {}

    /**
     * The local file of a broker.
     *
     * @param broker reads it, and implements {@link dev.inlay.internal.pubsub.BacklogSource}
     * @param changed null if this instance does not have the file
     */
    public record EventFile(
            String name, ComponentManifest broker, @Nullable Instant changed) {

        /** Tells this file from that of another host, and from itself after a write; 0 if it is missing. */
        long version() {
            return changed == null ? 0 : Math.max(1, changed.toEpochMilli());
        }
    }

    boolean isMissing() {
        return file != null && file.changed() == null;
    }

    boolean isOnlyEventFile() {
        return state == null && broker == null && events != null;
    }
}
