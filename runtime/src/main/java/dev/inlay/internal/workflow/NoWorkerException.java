package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;

/** This instance has no worker that could run the code. */
final class NoWorkerException extends StuckException {

    private static final long serialVersionUID = 1;

    NoWorkerException() {
        super(StuckReason.NO_WORKER, "no workflow worker is connected to this instance (cure: start one)");
    }
}
