package dev.inlay.internal.workflow.typed.executor;

import java.util.function.BooleanSupplier;

/**
 * The call of an activity or a child workflow.
 *
 * @param id that of its first task
 * @param protection whether a cancellation spares it
 */
public record OpenCall(int id, Branch owner, BooleanSupplier protection, Work work) {

    OpenCall(int id, Branch owner, boolean isProtected, Work work) {
        this(id, owner, () -> isProtected, work);
    }

    boolean isProtected() {
        return protection.getAsBoolean();
    }

    /** The tasks of a call. */
    interface Work {

        Outcome outcome();

        /** The id of its latest attempt. */
        int taskId();

        /** Asks the work to end early. */
        void abandon();

        /** Fails at once, because the latest attempt has been taken back before it began. */
        void skip();
    }

    /** The reason in the failure of a skipped call. */
    public static final String SKIPPED = "it was cancelled before it began";

    Outcome outcome() {
        return work.outcome();
    }
}
