package dev.inlay.workflow;

/**
 * Thrown in workflow code after {@link WorkflowClient#cancel}, at the point where the code waits or takes its next
 * step. A call in a {@code finally} block is not cancelled, and neither is
 * {@link WorkflowContext#uncancellable(Runnable) an uncancellable block}.
 *
 * <p>The code gets this exception only once, so it can catch it and take further steps. If the code does not catch it,
 * the compensations run and the workflow ends as {@link WorkflowStatus#CANCELED}. A caller that waits for the result of
 * that workflow then gets this exception, too.
 */
public final class WorkflowCancellation extends WorkflowFailure {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception.
     *
     * @param id the id of the cancelled workflow
     */
    public WorkflowCancellation(String id) {
        super("the workflow '" + id + "' was cancelled");
    }
}
