package dev.inlay.workflow;

/**
 * Thrown in the function of a {@link Task} that is stopped, at the point where the function waits or takes its next
 * step. A task is stopped by {@link Task#cancel}, or because its workflow fails or compensates.
 *
 * <p>The function gets this exception only once, so it can catch it and take further steps. After {@code cancel},
 * {@link Task#join} throws it, too.
 */
public final class TaskCancellation extends WorkflowFailure {

    private static final long serialVersionUID = 1;

    /** Creates the exception. */
    public TaskCancellation() {
        super("the task was cancelled");
    }
}
