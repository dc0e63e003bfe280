package dev.inlay.internal.placement;

import dev.inlay.peer.PeerAddress;
import java.util.HashSet;
import java.util.Set;

/**
 * The hosts that have not reconnected since placement has restarted. Placement does not remember them, so its first tables give their
 * actors to whoever has reconnected first. But they may still be finishing calls, and would get the actors back a moment later. So
 * calls to these actors wait. Immutable.
 *
 * @param before the tables before the restart
 */
record AbsentHosts(HostTables before, Set<PeerAddress> hosts) {

    static final AbsentHosts NONE = new AbsentHosts(HostTables.EMPTY, Set.of());

    static AbsentHosts of(HostTables before) {
        return new AbsentHosts(before, before.otherHosts());
    }

    /** Without the hosts that are in these tables. */
    AbsentHosts except(HostTables present) {
        if (hosts.isEmpty()) {
            return NONE;
        }
        Set<PeerAddress> remaining = new HashSet<>(hosts);
        remaining.removeAll(present.otherHosts());
        return remaining.isEmpty() ? NONE : new AbsentHosts(before, remaining);
    }

    /** A view in which the actors of the absent hosts are held, too. */
    PlacementView holdIn(PlacementView view) {
        return hosts.isEmpty()
                ? view
                : new PlacementView(view.tables(), view.isHeld().or(this::had), view.isSettled(), view.isCurrent());
    }

    private boolean had(String type, String id) {
        ActorLocation earlier = before.find(type, id);
        return earlier != null && hosts.contains(earlier.address());
    }
}
