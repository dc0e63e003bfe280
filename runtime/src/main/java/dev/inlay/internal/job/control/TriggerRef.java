package dev.inlay.internal.job.control;

/**
 * A trigger that an instance has received.
 *
 * @param id see {@link dev.inlay.internal.job.model.TriggerAttempt#triggerId}
 * @param isRetry whether it is a failed trigger that is delivered again, and so is not stored under the name of its job
 */
public record TriggerRef(String method, String job, String id, boolean isRetry) {}
