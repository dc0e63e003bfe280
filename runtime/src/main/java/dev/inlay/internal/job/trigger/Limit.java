package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;

/**
 * How many triggers of an actor type run at the same time, on all schedulers together.
 *
 * @param target the actor type, see {@link dev.inlay.internal.job.model.JobKeys#actorTarget}
 * @param concurrencyKey only counts triggers with this concurrency key; empty to count all
 * @param isShared false for a limit of each scheduler
 */
public record Limit(QueueTarget target, String concurrencyKey, int max, boolean isShared) {

    public Limit(QueueTarget target, String concurrencyKey, int max) {
        this(target, concurrencyKey, max, true);
    }
}
