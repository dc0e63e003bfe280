package dev.inlay.workflow.internal;

/** Code cannot be run now, and is tried again later. */
class HinderedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Hindrance hindrance;

    HinderedException(Hindrance hindrance, String message) {
        super(message, null, false, false);
        this.hindrance = hindrance;
    }

    final Hindrance hindrance() {
        return hindrance;
    }
}
