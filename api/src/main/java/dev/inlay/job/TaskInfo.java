package dev.inlay.job;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A background task or a job, from {@link JobClient#search}.
 *
 * @param name the name of the task or job
 * @param method the name of its method, {@link JobMethodStatus#OTHER}, or {@code (actor Cart)} for a failed reminder of the actor type {@code Cart}
 * @param state where the task is on its way
 * @param time when a running task has started, when a waiting one is due, or when a failed or succeeded one has ended
 * @param failedAttempts how many attempts have failed
 * @param key the {@linkplain TaskOptions#withKey key against duplicates}, or {@code null}
 * @param label the {@linkplain TaskOptions#withLabel label}, the id of the actor for a reminder, or {@code null}
 * @param arguments the arguments of a task or the data of a job as JSON, or {@code null} if there are none, or if they are too large or not kept
 * @param runId the {@link JobRun#id} of a running or succeeded task, or else {@code null}
 * @param failure why a failed task has failed, or else {@code null}
 */
public record TaskInfo(
        String name,
        String method,
        TaskState state,
        Instant time,
        int failedAttempts,
        @Nullable String key,
        @Nullable String label,
        @Nullable String arguments,
        @Nullable String runId,
        @Nullable Failure failure) {

    /**
     * The last attempt of a failed task.
     *
     * @param id the id with which the failed trigger is retried or discarded
     * @param reason one line, or an empty string if the reason is not known
     * @param stackTrace the exception with its causes, or an empty string if it is not known
     */
    public record Failure(String id, String reason, String stackTrace) {}
}
