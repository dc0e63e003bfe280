package dev.inlay.workflow.internal.typed.activity;

import dev.inlay.protocol.internal.workflow.StopReason;
import dev.inlay.workflow.internal.Activity;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What becomes of an attempt that has lost its right to run. Thread-safe. */
public final class StopPolicy {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.runtime.wfengine");

    private final boolean interrupts;
    private final Duration timeout;
    private final AtomicBoolean warnsOfInterrupts;
    private final AtomicBoolean warnsOfTimeout;

    /** Takes {@code inlay.workflows.interrupt-activities} and {@code activity-stop-timeout}, each null if it is not set. */
    public StopPolicy(@Nullable Boolean interrupts, @Nullable Duration timeout) {
        this.interrupts = Boolean.TRUE.equals(interrupts);
        this.timeout = timeout == null ? Duration.ZERO : timeout;
        this.warnsOfInterrupts = new AtomicBoolean(interrupts == null);
        this.warnsOfTimeout = new AtomicBoolean(timeout == null);
    }

    /** Whether an attempt that has not begun is left out. */
    boolean skips(StopReason reason) {
        return reason == StopReason.STOP_REASON_WORKFLOW_CANCELLED || interrupts(reason);
    }

    boolean interrupts(StopReason reason) {
        return reason == StopReason.STOP_REASON_TASK_CANCELLED || (interrupts && reason != StopReason.STOP_REASON_NONE);
    }

    /** How long a timed-out attempt is awaited. */
    Duration timeout() {
        return timeout;
    }

    void outlivesCancellation(Activity activity) {
        if (warnsOfInterrupts.getAndSet(false)) {
            LOG.warn(
                    "The activity '{}' keeps running although its workflow '{}' is cancelled or terminated (cure: set inlay.defaults=2 or"
                            + " inlay.workflows.interrupt-activities=true; to keep this behaviour, set that property to false)",
                    activity.task().getTaskScheduled().getName(),
                    activity.instanceId());
        }
    }

    void outlivesTimeout(Activity activity) {
        if (!timeout.isZero() || warnsOfTimeout.getAndSet(false)) {
            LOG.warn(
                    "The activity '{}' of the workflow '{}' has timed out but keeps running, so it can have its effect after a retry or a"
                            + " compensation (cure: give its blocking calls timeouts of their own; to wait for it, {})",
                    activity.task().getTaskScheduled().getName(),
                    activity.instanceId(),
                    timeout.isZero()
                            ? "set inlay.defaults=2 or inlay.workflows.activity-stop-timeout"
                            : "increase inlay.workflows.activity-stop-timeout");
        }
    }
}
