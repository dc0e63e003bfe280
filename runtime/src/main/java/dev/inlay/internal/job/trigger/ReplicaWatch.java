package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.store.Replica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds replicas that have disappeared: those that have not renewed their registration while this one has renewed its own
 * several times. Clocks are not compared, and the time without a database does not count.
 *
 * <p>Not thread-safe.
 */
final class ReplicaWatch {

    /** With a renewal per second: short enough to take over soon, long enough for a pause of the garbage collector. */
    static final int MAX_MISSED = 5;

    private Map<String, Seen> seen = Map.of();

    private int grace;

    private record Seen(Replica replica, int missed) {}

    /** The database is back, which the others may notice later than this replica. They get twice the time. */
    void databaseRestarted() {
        seen = Map.of();
        grace = 2 * MAX_MISSED;
    }

    /**
     * Compares the replicas with those at the previous renewal.
     *
     * @return those that have disappeared
     */
    List<Replica> update(Replica self, List<Replica> registered) {
        Map<String, Seen> next = new HashMap<>();
        for (Replica replica : registered) {
            if (!replica.isSameRun(self)) {
                Seen previous = seen.get(replica.id());
                int missed = previous != null && previous.replica().equals(replica) ? previous.missed() + 1 : 0;
                next.put(replica.id(), new Seen(replica, missed));
            }
        }
        seen = next;
        if (grace > 0) {
            grace--;
            return List.of();
        }
        return next.values().stream()
                .filter(each -> each.missed() >= MAX_MISSED)
                .map(Seen::replica)
                .toList();
    }
}
