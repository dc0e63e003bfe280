package dev.inlay.job;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * One attempt of a job or of a background task, from {@link JobClient#runs}.
 *
 * @param id identifies the attempt
 * @param job the name of the job or task
 * @param method the name of the job method, or {@link JobMethodStatus#OTHER}
 * @param state whether and how the attempt has ended
 * @param attempt the number of the attempt for its due time, from 1
 * @param due the due time
 * @param started when the method was called
 * @param duration how long the method has run, or has run so far
 * @param instance the host name and the process id of the instance, or an empty string if no instance had the job
 * @param progress what the method has last reported to its {@link JobContext}, or {@code null}
 * @param failure the exception with its causes and the top of their stack traces, or {@code null} unless the attempt has failed
 * @param log the latest lines that the method has passed to {@link JobContext#log(Level, String)}, the oldest first
 */
public record JobRun(
        String id,
        String job,
        String method,
        State state,
        int attempt,
        Instant due,
        Instant started,
        Duration duration,
        String instance,
        @Nullable Progress progress,
        @Nullable String failure,
        List<LogLine> log) {

    /**
     * Creates a run with a copy of the log. A stored run may have no log.
     *
     * @param id identifies the attempt
     * @param job the name of the job or task
     * @param method the name of the job method, or {@link JobMethodStatus#OTHER}
     * @param state whether and how the attempt has ended
     * @param attempt the number of the attempt for its due time, from 1
     * @param due the due time
     * @param started when the method was called
     * @param duration how long the method has run, or has run so far
     * @param instance the host name and the process id of the instance, or an empty string if no instance had the job
     * @param progress what the method has last reported to its {@link JobContext}, or {@code null}
     * @param failure the exception with its causes and the top of their stack traces, or {@code null} unless the attempt has failed
     * @param log the latest lines that the method has passed to {@link JobContext#log(Level, String)}, the oldest first
     */
    public JobRun {
        log = log == null ? List.of() : List.copyOf(log);
    }

    /** Whether and how an attempt has ended. */
    public enum State {
        /** The method is running. */
        RUNNING,
        /** The method has returned. */
        SUCCEEDED,
        /** The method has thrown an exception, or has timed out. */
        FAILED,
        /** {@link JobClient#cancel} has stopped the attempt, or has deleted the job before it began. */
        CANCELLED,
        /** The instance has crashed or was cut off during the attempt, which is therefore repeated. */
        LOST
    }

    /**
     * How far a run has come.
     *
     * @param done the number of items that are done
     * @param total the number of all items, or 0 if that is not known
     * @param message a text for people, which may be empty
     */
    public record Progress(long done, long total, String message) {}

    /**
     * A line in the log of a run.
     *
     * @param time when the method has written the line
     * @param level the severity of the line
     * @param message the text of the line
     */
    public record LogLine(Instant time, Level level, String message) {}
}
