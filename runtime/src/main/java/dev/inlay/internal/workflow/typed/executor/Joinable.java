package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.workflow.Task;
import org.jspecify.annotations.Nullable;

/** A task of this executor. Only for the code of the workflow. */
abstract class Joinable<T extends @Nullable Object> implements Task<T> {

    final Outcome outcome = new Outcome();
    final Flow flow;

    Joinable(Flow flow) {
        this.flow = flow;
    }

    /** Returns earlier only if the current branch is interrupted. */
    abstract void awaitEnd();

    @Override
    public boolean isDone() {
        return outcome.isDone();
    }
}
