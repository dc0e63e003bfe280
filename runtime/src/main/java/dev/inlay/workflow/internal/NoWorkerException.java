package dev.inlay.workflow.internal;

/** This instance has no worker that could run the code. */
final class NoWorkerException extends RuntimeException {

    private static final long serialVersionUID = 1;

    NoWorkerException() {
        super("no workflow worker is connected to this instance", null, false, false);
    }
}
