package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.TriggerOutcome;

/** What the {@link TriggerDispatcher} wants done. */
public sealed interface Effect {

    /** Send a trigger to its stream. */
    record Send(TriggerDelivery delivery) implements Effect {}

    /** Record the result of a trigger. */
    record Finish(TriggerDelivery delivery, TriggerOutcome outcome) implements Effect {}

    /** Return a trigger to the database until it is claimed for its target. */
    record Park(Trigger trigger) implements Effect {}

    /** Claim parked triggers of a target, which can be delivered now. */
    record ClaimParked(QueueTarget target) implements Effect {}

    /**
     * Count a trigger that a concurrency limit delays.
     *
     * @param concurrencyKey empty for the limit of the whole target
     */
    record Throttled(QueueTarget target, String concurrencyKey) implements Effect {}
}
