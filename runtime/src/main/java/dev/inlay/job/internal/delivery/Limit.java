package dev.inlay.job.internal.delivery;

/**
 * How many triggers of an actor type run at the same time, on all schedulers together.
 *
 * @param target the actor type, see {@link dev.inlay.job.internal.trigger.JobKeys#actorTarget}
 * @param concurrencyKey only counts triggers with this concurrency key; empty to count all
 */
public record Limit(String target, String concurrencyKey, int max) {}
