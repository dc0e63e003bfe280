package dev.inlay.internal.job.store;

import dev.inlay.internal.job.model.Trigger;
import java.time.Duration;
import java.time.Instant;

/**
 * A job, and where it is in a {@link JobStore}.
 *
 * @param at the time of its next attempt
 */
public record QueuedJob(Trigger trigger, Place place, Instant at) {

    /** For how long a paused job is deferred in a shared store. A resumption ends that, but can miss a deferral at the same moment. */
    public static final Duration PAUSE_RECHECK = Duration.ofMinutes(1);

    /** Whether a replica may be running the job. */
    public boolean isClaimed() {
        return place == Place.CLAIMED;
    }

    /** Whether both are the same attempt of the same registration, and both or neither are claimed. */
    public boolean isAsFarAs(QueuedJob other) {
        return trigger.attempt().equals(other.trigger.attempt()) && isClaimed() == other.isClaimed();
    }

    /** The kind of its queue. */
    public enum Place {
        SCHEDULED,
        PARKED,
        CLAIMED
    }
}
