package dev.inlay.internal.workflow.core;

import java.util.Locale;

/** Why a workflow cannot go on. */
public enum StuckReason {
    /** The code does not fit the history: it lacks a patch or the version, or takes other steps. */
    MISMATCH,
    /** The code of a workflow class has thrown an exception that does not fail a workflow. */
    CODE_ERROR,
    PAYLOAD_SIZE,
    NO_WORKER,
    UNKNOWN_NAME,
    NO_REPLY,
    WORKER_CRASHES,
    /** A call of the scheduler, another workflow or another application keeps failing. */
    DELIVERY,
    /** The workflow, or its recovery reminder, cannot be read or written. */
    STORE;

    /** Whether the reason is recorded in the history, which makes the status STALLED. */
    public boolean stalls() {
        return this == MISMATCH || this == CODE_ERROR || this == PAYLOAD_SIZE;
    }

    /** Whether it is the outcome of an attempt to take a step, and so holds until the next attempt. */
    public boolean blocksSteps() {
        return this != NO_REPLY && this != DELIVERY && this != STORE;
    }

    /** In the gauge and the status. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
