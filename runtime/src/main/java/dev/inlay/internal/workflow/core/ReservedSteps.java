package dev.inlay.internal.workflow.core;

/** The names of steps that the executor adds to a history for itself. Stored histories have them, so they never change. */
public final class ReservedSteps {

    public static final String ENTER_QUEUE = "inlay.enter-queue";
    public static final String LEAVE_QUEUE = "inlay.leave-queue";

    /** The timer that follows an attempt in another application, and limits it. */
    public static final String ACTIVITY_TIMEOUT = "activity timeout";

    private ReservedSteps() {}
}
