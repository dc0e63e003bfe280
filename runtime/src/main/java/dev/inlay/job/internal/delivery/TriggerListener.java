package dev.inlay.job.internal.delivery;

import java.time.Duration;

/** Is notified of the results of triggers, for metrics. */
public interface TriggerListener {

    /** An application has returned a result. */
    void finished(Delivery delivery, boolean succeeded, Duration latency);

    /** No connected application accepts a trigger. */
    void undelivered(String target);

    /** A concurrency limit delays a trigger. */
    void throttled(String target, String concurrencyKey);
}
