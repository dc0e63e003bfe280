package dev.inlay.internal.schedule;

/** Carries an outcome other than success from a handler to its scheduler. */
public final class OutcomeException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient TriggerOutcome outcome;

    public OutcomeException(TriggerOutcome outcome) {
        super(outcome.reason(), null, false, false);
        this.outcome = outcome;
    }

    TriggerOutcome outcome() {
        return outcome;
    }
}
