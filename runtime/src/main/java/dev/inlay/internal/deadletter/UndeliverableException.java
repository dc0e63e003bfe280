package dev.inlay.internal.deadletter;

/** Tells a broker with {@link OwnDeadLetters.Place#SERVER} that no attempt can deliver a message. */
public final class UndeliverableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public UndeliverableException() {
        super("the message cannot be read or routed", null, false, false);
    }
}
