package dev.inlay.internal.placement;

import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Finds the instance that hosts an actor, and says when that changes. Implementations differ in who decides: the placement
 * service, or nobody, because all actors are in this process.
 *
 * <p>While the actors of a type are moved, none of them has a location. A caller that has found a local actor and has counted
 * itself among its calls must compare {@link #epoch} with its value before the search. If it is different, the actor may be
 * about to be deactivated, and the caller must search again.
 *
 * <p>Thread-safe and non-blocking.
 */
public interface Placement {

    /** Sets who is notified before actors move. Must be called first. */
    void onMove(MoveListener listener);

    /**
     * Sets who is notified when the placement service shuts down. No actor has a location until it is back, so no call begins. Calls
     * in progress can finish, but their actors must then be deactivated.
     */
    default void onRestart(Runnable listener) {}

    /**
     * Starts to take part.
     *
     * @param self the internal port of this instance
     */
    void start(PeerAddress self);

    /**
     * Sets the actor types that this instance hosts; none at first. Completes when all instances know it, or when the
     * placement service cannot be reached.
     */
    Mono<Void> host(Set<String> types);

    /** The location of an actor; null if {@link #locate} has to wait for it. */
    @Nullable ActorLocation find(String type, String id);

    /** The location of an actor. Waits while it is not known; empty if no instance hosts the type. */
    Mono<ActorLocation> locate(String type, String id);

    /**
     * Whether an actor belongs to this instance. While its type is moved, that is its new location, which it does not have for
     * callers yet.
     */
    boolean belongsHere(String type, String id);

    /** Completes when the location of any actor may have changed since the call of this method. */
    Mono<Void> nextChange();

    /** A number that changes before actors are deactivated because they may have moved. */
    int epoch();

    /** How long the actors of an instance that has died may keep their location; zero if that is not known. */
    default Duration takeoverTime() {
        return Duration.ZERO;
    }

    /**
     * Whether an actor that has moved away may finish its turn here, however long that takes. That is so while its new host waits only for
     * this actor, and nobody disconnects this instance for the delay. The result can change at any time.
     */
    default boolean canWaitForTurns() {
        return false;
    }

    /** The other host of its type that still runs an actor that belongs to this instance; null if none has reported that. */
    default @Nullable ActorLocation drainingHost(String type, String id) {
        return null;
    }

    /** Whether other instances can host actors, too. */
    default boolean isShared() {
        return true;
    }

    /** Whether another instance is known to host one of these types. */
    default boolean hasOtherHosts(Set<String> types) {
        return false;
    }

    /** The instances in the placement table, with the actor types that each hosts. Empty if there is no table. */
    default Map<ActorLocation, Set<String>> members() {
        return Map.of();
    }

    /** Whether actors can be located. */
    boolean isReady();

    /** Whether actors of all these types can be located in this instance. */
    default boolean isHosting(Set<String> types) {
        return isReady();
    }

    /** Describes the connection to the placement service, as Dapr's metadata API does. */
    String status();

    /** Leaves. Actors of this instance, if there are any left, are deactivated. */
    Mono<Void> close();

    /** Deactivates actors that have moved away. */
    @FunctionalInterface
    interface MoveListener {

        /**
         * Is called when the actors of some types may have moved, while no new calls reach them here.
         *
         * @param types the actor types
         * @param isConnected false if the connection to the placement service is lost, so that others may already run any actor,
         *     also of other types: all calls have to be cancelled
         * @return completes when the calls of moved actors have ended and they are deactivated. Never fails
         */
        Mono<Void> moved(Set<String> types, boolean isConnected);

        /** The actors that are active here and belong elsewhere, as type and id; null if there are more than the limit. */
        default @Nullable Set<Map.Entry<String, String>> draining(int limit) {
            return null;
        }
    }
}
