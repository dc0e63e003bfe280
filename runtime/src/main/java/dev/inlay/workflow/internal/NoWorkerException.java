package dev.inlay.workflow.internal;

import dev.inlay.workflow.internal.core.StuckException;
import dev.inlay.workflow.internal.core.StuckReason;

/** This instance has no worker that could run the code. */
final class NoWorkerException extends StuckException {

    private static final long serialVersionUID = 1;

    NoWorkerException() {
        super(StuckReason.NO_WORKER, "no workflow worker is connected to this instance (cure: start one)");
    }
}
