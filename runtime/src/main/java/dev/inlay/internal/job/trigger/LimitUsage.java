package dev.inlay.internal.job.trigger;

/**
 * How many triggers run and wait under a concurrency limit.
 *
 * @param concurrencyKey empty for the limit of the whole target
 */
public record LimitUsage(String target, String concurrencyKey, int running, int waiting) {}
