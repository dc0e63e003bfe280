package dev.inlay.job.internal.store;

import dev.inlay.job.internal.trigger.Trigger;
import java.time.Instant;

/**
 * A job, and where it is in a {@link JobStore}.
 *
 * @param at the time of its next attempt
 */
public record QueuedJob(Trigger trigger, Place place, Instant at) {

    /** The kind of its queue. */
    public enum Place {
        SCHEDULED,
        PARKED,
        CLAIMED
    }
}
