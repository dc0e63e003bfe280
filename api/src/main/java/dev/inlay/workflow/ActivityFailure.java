package dev.inlay.workflow;

/**
 * Thrown in workflow code when an activity has failed permanently: in its last attempt, or with an exception that is
 * not retried. Use {@link #is} to test which exception the activity has thrown.
 *
 * <p>If the workflow does not catch this failure, its compensations run and it fails.
 */
public final class ActivityFailure extends WorkflowFailure {

    private static final long serialVersionUID = 1;

    private final String activity;
    private final String reason;

    /**
     * Creates the failure of an activity.
     *
     * @param activity the name of the activity
     * @param type the class name of the activity's exception
     * @param reason the message of the activity's exception
     */
    public ActivityFailure(String activity, String type, String reason) {
        super(type, "the activity '" + activity + "' has failed: " + reason, null);
        this.activity = activity;
        this.reason = reason;
    }

    /** {@return the name of the activity, such as {@code Stock.reserve}} */
    public String activity() {
        return activity;
    }

    /** {@return the original message of the activity's exception} */
    public String reason() {
        return reason;
    }
}
