package dev.inlay.job.internal.store;

import dev.inlay.job.internal.trigger.JobKeys;

/** The names of the queues in a shared {@link JobStore}. */
public final class QueueNames {

    public static final String SCHEDULED = "scheduled";

    /** The number of a run follows. */
    public static final String CLAIMED = "replica:";

    public static final String PARKED = "target:";

    /**
     * A release that knows no methods takes such a queue for that of a replica that has ended, and schedules its jobs again. So no job
     * stays behind after a rollback. Tasks, which that release cannot run, wait under {@link #PARKED}. The names sort after
     * those with a number.
     */
    public static final String PARKED_FOR_METHOD = CLAIMED + "method:";

    private QueueNames() {}

    /** The queue of the triggers that are parked for a target. */
    public static String parked(String target) {
        return (JobKeys.isJobMethodTarget(target) ? PARKED_FOR_METHOD : PARKED) + target;
    }

    /** The inverse of {@link #parked}. */
    public static String targetOf(String queue) {
        return queue.substring((queue.startsWith(PARKED) ? PARKED : PARKED_FOR_METHOD).length());
    }

    public static QueuedJob.Place placeOf(String queue) {
        if (queue.startsWith(PARKED) || queue.startsWith(PARKED_FOR_METHOD)) {
            return QueuedJob.Place.PARKED;
        }
        return queue.startsWith(CLAIMED) ? QueuedJob.Place.CLAIMED : QueuedJob.Place.SCHEDULED;
    }
}
