package dev.inlay.workflow.internal;

import java.util.Locale;

/** Why a workflow cannot go on. Only the first two make its status STALLED, as in Dapr. */
enum Hindrance {
    /** The code lacks a patch or the version of the workflow. */
    MISMATCH,
    PAYLOAD_SIZE,
    NO_WORKER,
    UNKNOWN_NAME,
    NO_REPLY,
    WORKER_CRASHES,
    /** A call of the scheduler, another workflow or another application keeps failing. */
    DELIVERY,
    /** The workflow, or its guard, cannot be read or written. */
    STORE;

    /** In the gauge and the status. */
    String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
