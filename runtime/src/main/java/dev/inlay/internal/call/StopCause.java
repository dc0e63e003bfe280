package dev.inlay.internal.call;

/** Why a {@link SupervisedRun} ends before its method is done, and what that costs. */
public enum StopCause {

    /** The attempt fails, whatever the method returns. Also for a caller that has ceased to wait. */
    TIMEOUT,

    /** The work is not wanted any more. What the method returns or throws still counts. */
    CANCELLATION,

    /** The work is repeated at no cost. */
    SHUTDOWN,

    /** Another instance repeats the work, so this run may not even record its failure. */
    LOST_CLAIM;

    boolean keepsOutcomeOfMethod() {
        return this == CANCELLATION;
    }

    /** Whether a transaction that begins after the stop may commit. */
    boolean allowsLaterCommits() {
        return this != LOST_CLAIM;
    }
}
