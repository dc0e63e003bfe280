package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.workflow.TaskCancellation;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The task of {@code WorkflowContext.timer}. */
final class TimerTask extends Joinable<@Nullable Void> {

    private final RunParts parts;
    private final int id;

    /** Begins the timer. */
    TimerTask(Flow flow, RunParts parts, Duration delay) {
        super(flow);
        this.parts = parts;
        this.id = parts.tasks().timer(delay, outcome);
    }

    @Override
    void awaitEnd() {
        parts.cancellation().waitUnlessInterrupted(outcome::isDone);
    }

    @Override
    @SuppressWarnings("NullAway") // It does not follow the nullable type argument through the superclass.
    public @Nullable Void join() {
        flow.checkThread();
        if (!isDone()) {
            awaitEnd();
        }
        if (!isDone() || outcome.hasFailed()) {
            parts.cancellation().throwIfInterrupted();
            throw outcome.failure().get();
        }
        return null;
    }

    @Override
    public void cancel() {
        flow.beforeChange();
        if (!isDone()) {
            parts.dispatcher().cancelTimer(id);
            outcome.fail(TaskCancellation::new);
        }
    }
}
