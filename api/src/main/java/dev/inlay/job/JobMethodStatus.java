package dev.inlay.job;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The current state of a job method on all instances together, from {@link JobClient#methods}.
 *
 * @param name the name or pattern in {@link Job @Job}, or the name in {@link Durable @Durable}
 * @param paused whether the method is paused
 * @param backlog how many jobs are due and wait for their turn
 * @param running how many jobs are running
 * @param lastSuccess when the latest successful run has ended, or {@code null} if the history has none
 */
public record JobMethodStatus(
        String name,
        boolean paused,
        long backlog,
        int running,
        @Nullable Instant lastSuccess) {

    /** Stands for the method in the runs of jobs that an HTTP route or {@link JobClient#handle} receives. */
    public static final String OTHER = "(other)";
}
