package dev.inlay.internal.job.trigger;

/**
 * How many triggers of an actor type run at the same time, on all schedulers together.
 *
 * @param target the actor type, see {@link dev.inlay.internal.job.model.JobKeys#actorTarget}
 * @param concurrencyKey only counts triggers with this concurrency key; empty to count all
 * @param isShared false for a limit of each scheduler
 */
public record Limit(String target, String concurrencyKey, int max, boolean isShared) {

    public Limit(String target, String concurrencyKey, int max) {
        this(target, concurrencyKey, max, true);
    }
}
