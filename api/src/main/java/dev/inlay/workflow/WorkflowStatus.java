package dev.inlay.workflow;

/** The stage of a workflow's lifecycle. */
public enum WorkflowStatus {
    /**
     * The workflow is stored but has not taken its first step, for example because it waits in a queue or for its start
     * time.
     */
    PENDING,
    /** The workflow is executing, or is waiting for an activity, a timer or a signal. */
    RUNNING,
    /** The workflow takes no steps until it is resumed. */
    SUSPENDED,
    /**
     * The workflow cannot continue until its code or a setting is fixed. {@link WorkflowInfo#stuckReason} has the
     * explanation.
     */
    STALLED,
    /** The workflow has returned its result. */
    COMPLETED,
    /** The workflow has thrown a {@link WorkflowFailure} and has run its compensations. */
    FAILED,
    /** The workflow was cancelled and has run its compensations. */
    CANCELED,
    /** The workflow was ended without running its code or its compensations. */
    TERMINATED;

    /** {@return whether this status is final: completed, failed, cancelled or terminated} */
    public boolean hasEnded() {
        return this == COMPLETED || this == FAILED || this == CANCELED || this == TERMINATED;
    }
}
