package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** How a task has ended, once it has. Only for the code of the workflow. */
final class Outcome {

    /** Only the order within one run matters, and that is the same in each replay. */
    private static final AtomicLong ENDS = new AtomicLong();

    private final List<Runnable> listeners = new ArrayList<>(0);
    private long rank;
    private @Nullable String json;
    private String stamp = "";
    private @Nullable Supplier<WorkflowFailure> failure;

    /** @param writer the stamp of the code that has written the result */
    void complete(String result, String writer) {
        stamp = writer;
        complete(result);
    }

    void complete(String result) {
        json = result;
        ended();
    }

    /** @param exception is called where the code joins the task, so that the stack trace shows that */
    void fail(Supplier<WorkflowFailure> exception) {
        failure = exception;
        ended();
    }

    private void ended() {
        rank = ENDS.incrementAndGet();
        listeners.forEach(Runnable::run);
        listeners.clear();
    }

    /** For a task that has not ended. */
    void onEnd(Runnable listener) {
        listeners.add(listener);
    }

    /** Is lower for the task that has ended earlier. */
    long rank() {
        return rank;
    }

    Supplier<WorkflowFailure> failure() {
        return Objects.requireNonNull(failure);
    }

    boolean isDone() {
        return json != null || failure != null;
    }

    boolean hasFailed() {
        return failure != null;
    }

    /** Of the result; empty if it has none. */
    String stamp() {
        return stamp;
    }

    /** The result, or else the failure is thrown. */
    String json() {
        if (failure != null) {
            throw failure.get();
        }
        return Objects.requireNonNull(json);
    }
}
