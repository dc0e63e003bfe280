package dev.inlay.internal.placement;

import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Placement by a versioned list of members, of which every instance computes the same tables. */
public interface MemberPlacement extends Placement {

    /** What placement needs of the membership of this instance. */
    interface Member {

        /** Whether no other instance can have evicted this one. Asked for each call of an actor. */
        boolean hasLease();

        /** As {@link Placement#takeoverTime}. */
        Duration takeoverTime();

        /** Publishes the address and the types. Completes when all members know them, or when that takes too long. */
        Mono<Void> announce();

        /** As {@link Placement#canWaitForTurns}. */
        default boolean canWaitForTurns() {
            return true;
        }

        /** The types that this instance does not get, because connections between it and their hosts fail. */
        default Set<String> excludedTypes() {
            return Set.of();
        }

        /** The types that have no host in the list being followed, but are about to get one. Their calls wait. */
        default Set<String> vacantTypes() {
            return Set.of();
        }

        /** The address of the member that reports this actor as draining; null if none does. */
        default @Nullable String drainingHost(String type, String id) {
            return null;
        }
    }

    /** The internal port; null until it is open. */
    @Nullable PeerAddress address();

    /** The types that this instance hosts when its port is open. */
    Set<String> hosted();

    /**
     * Applies the list, which may be the same as before. Calls do not overlap with each other, nor with the next two methods.
     *
     * @param hosts the app id of each host, by actor type and address
     * @param stillRunning the actors, as type and id, that other members run although they do not belong to them in this version; null
     *     while one of them has not told
     */
    void follow(Map<String, Map<String, String>> hosts, @Nullable Set<Map.Entry<String, String>> stillRunning);

    /** The actors that this instance runs although they belong elsewhere in the latest version; null if there are more than the limit. */
    @Nullable Set<Map.Entry<String, String>> draining(int limit);

    /** The lease has ended, so others may run any actor: all are deactivated, and none has a location until the next {@link #follow}. */
    void lapse();
}
