package dev.inlay.workflow.internal;

/** This instance has no worker that could run the code. */
final class NoWorkerException extends HinderedException {

    private static final long serialVersionUID = 1;

    NoWorkerException() {
        super(Hindrance.NO_WORKER, "no workflow worker is connected to this instance (cure: start one)");
    }
}
