package dev.inlay.internal.job.trigger;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import java.time.Duration;

/** Is notified of the results of triggers, for metrics. */
public interface TriggerListener {

    /** An application has returned a result. */
    void finished(TriggerDelivery delivery, boolean succeeded, Duration latency);

    /** A trigger has failed in its last attempt. */
    default void usedUp(Trigger trigger) {}

    /** No connected application accepts a trigger. */
    void undelivered(QueueTarget target);

    /** A concurrency limit delays a trigger. */
    void throttled(QueueTarget target, String concurrencyKey);
}
