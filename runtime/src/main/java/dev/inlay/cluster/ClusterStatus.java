package dev.inlay.cluster;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.AppIdentity;
import dev.inlay.peer.PeerAddress;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What an instance knows about its cluster.
 *
 * @param hasLease whether it is a member now
 * @param members those of the last list that it has read, itself included
 * @param problem what is wrong, with the cure if one is known; null if nothing is
 */
@InternalApi
public record ClusterStatus(
        boolean hasLease, List<Member> members, @Nullable String problem) {

    /**
     * @param address its internal port; null while that is not open
     * @param isServing whether it accepts calls of its app id
     */
    public record Member(AppIdentity app, @Nullable PeerAddress address, boolean isServing, Set<String> actorTypes) {}
}
