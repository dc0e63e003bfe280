package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What an instance knows about its cluster.
 *
 * @param hasLease whether it is a member now
 * @param members those of the last list that it has read, itself included
 * @param problem what is wrong, with the cure if one is known; null if nothing is
 * @param warning which connections from or to it fail, with the cure; null if none is known to
 * @param unreachableTypes the actor types of its application that have a host that it cannot connect to
 * @param timeWithoutLease zero while it has a lease
 */
public record ClusterStatus(
        boolean hasLease,
        List<Member> members,
        @Nullable String problem,
        @Nullable String warning,
        Set<String> unreachableTypes,
        Duration timeWithoutLease) {

    public ClusterStatus(boolean hasLease, List<Member> members, @Nullable String problem) {
        this(hasLease, members, problem, null, Set.of(), Duration.ZERO);
    }

    /**
     * @param address its internal port; null while that is not open
     * @param isServing whether it accepts calls of its app id
     * @param instance its name in the history of jobs; empty if it does not tell
     * @param isSelf whether it is the instance that reports this status
     * @param isCalledThroughDatabase whether the calls from that instance to its actors and workflows take the database
     */
    public record Member(
            AppIdentity app,
            @Nullable PeerAddress address,
            boolean isServing,
            Set<String> actorTypes,
            String instance,
            boolean isSelf,
            boolean isCalledThroughDatabase) {

        /** Another member. */
        public Member(
                AppIdentity app,
                @Nullable PeerAddress address,
                boolean isServing,
                Set<String> actorTypes,
                String instance) {
            this(app, address, isServing, actorTypes, instance, false, false);
        }

        /** A member that does not tell its name. */
        public Member(AppIdentity app, @Nullable PeerAddress address, boolean isServing, Set<String> actorTypes) {
            this(app, address, isServing, actorTypes, "");
        }
    }
}
