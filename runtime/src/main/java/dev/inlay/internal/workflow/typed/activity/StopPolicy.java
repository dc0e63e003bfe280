package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.internal.workflow.ActivityInvocation;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What becomes of an attempt that has lost its right to run. Thread-safe. */
public final class StopPolicy {

    private static final Logger LOG = LoggerFactory.getLogger(StopPolicy.class);

    private final Duration timeout;

    /** @param timeout {@code inlay.workflows.activity-stop-timeout} */
    public StopPolicy(Duration timeout) {
        this.timeout = timeout;
    }

    /** How long a timed-out attempt is awaited. */
    Duration timeout() {
        return timeout;
    }

    void outlivesTimeout(ActivityInvocation activity) {
        if (!timeout.isZero()) {
            LOG.warn(
                    "The activity '{}' of the workflow '{}' has timed out but keeps running, so it can have its effect after a retry or a"
                            + " compensation (cure: give its blocking calls timeouts of their own; to wait for it, increase"
                            + " inlay.workflows.activity-stop-timeout)",
                    activity.task().getTaskScheduled().getName(),
                    activity.instanceId());
        }
    }
}
