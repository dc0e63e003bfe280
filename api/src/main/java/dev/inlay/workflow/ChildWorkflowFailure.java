package dev.inlay.workflow;

/**
 * Thrown in workflow code when a child workflow has failed, was cancelled or terminated, or could not be started. Use
 * {@link #is} to test the type of the child's failure.
 */
public final class ChildWorkflowFailure extends WorkflowFailure {

    private static final long serialVersionUID = 1;

    private final String childId;
    private final String reason;

    /**
     * Creates the failure of a child workflow.
     *
     * @param childId the id of the child workflow
     * @param type the class name of the child's failure
     * @param reason the message of the child's failure
     */
    public ChildWorkflowFailure(String childId, String type, String reason) {
        super(type, "the child workflow '" + childId + "' has failed: " + reason, null);
        this.childId = childId;
        this.reason = reason;
    }

    /** {@return the id of the child workflow} */
    public String childId() {
        return childId;
    }

    /** {@return the original message of the child's failure} */
    public String reason() {
        return reason;
    }
}
