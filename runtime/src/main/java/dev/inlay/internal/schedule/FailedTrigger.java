package dev.inlay.internal.schedule;

import java.time.Instant;

/**
 * A trigger whose attempts are used up.
 *
 * @param id identifies it among those of its application
 * @param failed when its last attempt failed
 * @param reason why that failed; empty if it is not known
 * @param data {@link JobData#NONE} if they have more than {@link #MAX_LISTED_DATA} bytes
 */
public record FailedTrigger(
        String id, JobKey key, Instant due, Instant failed, int attempts, String reason, int dataBytes, JobData data) {

    /** Larger data are kept, but not listed. */
    public static final int MAX_LISTED_DATA = 4096;
}
