package dev.inlay.internal.job.store;

/**
 * A replica of the scheduler.
 *
 * @param id its name, such as that of its pod
 * @param run differs for each start
 * @param address host and port for applications
 * @param renewals how often it has renewed its registration. Replicas compare these numbers instead of times, so their
 *     clocks may differ.
 */
public record Replica(String id, long run, String address, long renewals) {

    /** Whether both are the same start of the same replica. */
    public boolean isSameRun(Replica other) {
        return id.equals(other.id) && run == other.run;
    }
}
