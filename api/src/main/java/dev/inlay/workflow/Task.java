package dev.inlay.workflow;

import org.jspecify.annotations.Nullable;

/**
 * A handle for a function or a timer that runs while the workflow continues. It takes the place of a
 * {@code Future} in workflow code.
 *
 * <p>{@link WorkflowContext#async(java.util.function.Supplier)} and {@link WorkflowContext#timer} create tasks. Only
 * the workflow that has created a task may use it.
 *
 * @param <T> the type of the result
 */
public interface Task<T extends @Nullable Object> {

    /**
     * Waits until the task has ended, and returns its result.
     *
     * @return the result, or {@code null} for a timer or a {@code void} method
     * @throws ActivityFailure if the activity has failed permanently
     * @throws ChildWorkflowFailure if the child workflow has ended without completing
     * @throws WorkflowCancellation if the workflow is cancelled
     * @throws TaskCancellation if the task was cancelled
     */
    T join();

    /** {@return whether the task has ended, so that {@link #join} would not wait} */
    boolean isDone();

    /**
     * Asks the task to end, and returns without waiting for it. Has no effect on a task that has ended.
     *
     * <p>A timer ends at once. A function gets a {@link TaskCancellation} where it waits or takes its next step, and so
     * do the functions that it has started. Their activities are no longer retried, and their children in this
     * application are cancelled. An attempt that is running is interrupted and awaited, so the task can still end with
     * its result.
     */
    default void cancel() {
        throw new UnsupportedOperationException("only the tasks of a WorkflowContext can be cancelled");
    }
}
