package dev.inlay.job;

import java.time.Instant;

/**
 * The current state of a job or of a background task, from {@link JobClient#status}.
 *
 * @param name the name of the job or task
 * @param method the name of the job method, or {@link JobMethodStatus#OTHER}
 * @param state what the job does or waits for
 * @param nextTime when the next attempt is due, or when the current one was
 * @param failedAttempts how many attempts for the current due time have failed
 */
public record JobStatus(String name, String method, State state, Instant nextTime, int failedAttempts) {

    /** What a job does or waits for. */
    public enum State {
        /** The job waits for its due time, or for the end of a back-off. */
        SCHEDULED,
        /** The job waits for its turn. */
        DUE,
        /** The method is running. */
        RUNNING,
        /** The job or its method is paused. */
        PAUSED
    }
}
