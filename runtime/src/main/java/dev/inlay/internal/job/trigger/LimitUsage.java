package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;

/**
 * How many triggers run and wait under a concurrency limit.
 *
 * @param concurrencyKey empty for the limit of the whole target
 */
public record LimitUsage(QueueTarget target, String concurrencyKey, int running, int waiting) {}
