package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.typed.bytecode.CallStack;
import dev.inlay.internal.workflow.typed.bytecode.ResultUse;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.WorkflowFailure;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The task of {@code WorkflowContext.async}. If the function ends with a tail call, the task waits for that call without a thread. Workflow code
 * cannot tell the difference.
 */
final class AsyncTask<T extends @Nullable Object> extends Joinable<T> {

    private final RunParts parts;
    private final Branch branch;
    private final boolean isProtected;
    private Function<String, @Nullable Object> reader = json -> null;
    private @Nullable Object value;
    private boolean isRead;

    /** What the function has thrown before it has waited. */
    private @Nullable Exception earlyFailure;

    /** @param code the class of the function */
    AsyncTask(Flow flow, RunParts parts, Class<?> code) {
        super(flow);
        this.parts = parts;
        Branches branches = parts.branches();
        branches.awaitFreeThread();
        this.isProtected = parts.cancellation().isProtected(CallStack.ofContext("async"));
        // The task of a signal behind a cancellation is no part of the cleanup.
        boolean isCleanup = branches.root.isCompensating
                && !(parts.cancellation().forbidsWork() && branches.current().belongsToProtectedHandler());
        this.branch = new Branch(Branch.Kind.ASYNC, branches.current(), code, isProtected || isCleanup);
        if (branches.current().isLate && branches.current().isInterrupted() && !isProtected) {
            parts.cancellation().passOnTo(branch);
        } else {
            parts.cancellation().throwIfInterrupted(isProtected, null);
        }
    }

    /** Runs the function until it waits, and throws what it throws until then. */
    Task<T> start(Supplier<T> function, boolean hasResult) {
        parts.branches().start(branch, () -> run(function, hasResult));
        if (earlyFailure != null) {
            throw AsyncTask.<RuntimeException>unchecked(earlyFailure);
        }
        return this;
    }

    /** A function in Kotlin can throw any exception. */
    @SuppressWarnings("unchecked")
    private static <E extends Exception> E unchecked(Exception failure) throws E {
        throw (E) failure;
    }

    private void run(Supplier<T> function, boolean hasResult) {
        try {
            T result = function.get();
            parts.abort().check();
            returned(result, parts.version().useAfterReturn(branch, hasResult, result));
        } catch (Throwable thrown) {
            parts.abort().check();
            if (!branch.hasWaited && !thrown.equals(branch.thrown) && thrown instanceof Exception early) {
                earlyFailure = early;
                parts.branches().end(branch);
            } else if (thrown instanceof WorkflowFailure failure) {
                Outcome stopped = failure.equals(branch.thrown) && !branch.isCancelled ? branch.replaced : null;
                fail(stopped == null ? () -> failure : stopped.failure());
            } else {
                // At once, because steps that were stored after it would not fit the corrected code.
                throw parts.stall(thrown);
            }
        }
    }

    private void returned(T returned, ResultUse use) {
        reader = json -> returned;
        if (use == ResultUse.OTHER) {
            complete("");
            return;
        }
        Branch.TailCall tail = branch.tailCalls.remove(0);
        if (use != ResultUse.DISCARDED) {
            reader = use == ResultUse.UNWRAPPED ? tail.reader() : tail.reader().andThen(tail.signature()::wrap);
        }
        Outcome result = tail.call().outcome();
        parts.branches().after(result, () -> {
            if (!result.hasFailed()) {
                complete(result.json());
            } else if (branch.isCancelled
                    && branch.interruption != null
                    && !tail.call().isProtected()) {
                fail(branch.interruption);
            } else {
                fail(result.failure());
            }
        });
    }

    private void complete(String json) {
        parts.branches().end(branch);
        outcome.complete(json);
    }

    private void fail(Supplier<WorkflowFailure> failure) {
        parts.branches().end(branch);
        parts.end().failed(branch, failure);
        outcome.fail(failure);
    }

    /** An interrupted branch waits for work that was stopped with it or that it has protected, but not for that of other branches. */
    @Override
    void awaitEnd() {
        Branch waiting = parts.branches().current();
        if (waiting.kind == Branch.Kind.RUN || waiting.equals(branch.parent)) {
            parts.branches().waitFor(outcome);
        } else {
            parts.branches().waitUntil(() -> isDone() || (waiting.isInterrupted() && !branch.wasInterrupted));
        }
        parts.end().joined(branch);
    }

    @Override
    @SuppressWarnings({"unchecked", "NullAway"}) // The reader returns what the function returns.
    public T join() {
        flow.checkThread();
        if (!isDone()) {
            awaitEnd();
        }
        parts.end().joined(branch);
        if (!isDone()) {
            parts.cancellation().throwIfInterrupted();
        } else if (outcome.hasFailed()) {
            parts.cancellation().throwIfInterrupted(isProtected, outcome);
        }
        return (T) valueOf(parts.jsonOf(outcome));
    }

    /** Version 2 of the executor reads the result of a tail call again for each join. */
    private @Nullable Object valueOf(String json) {
        if (!isRead || !parts.version().isThird()) {
            value = reader.apply(json);
            isRead = true;
        }
        return value;
    }

    @Override
    public void cancel() {
        flow.beforeChange();
        parts.cancellation().cancelOnRequest(branch);
    }

    /** The run can complete before this task has ended. */
    void release() {
        if (!isDone()) {
            parts.version().release(branch);
        }
    }
}
