package dev.inlay.internal.deadletter;

/** Tells a broker with {@link OwnDeadLetters.Place#SERVER}, or the outbox, that no attempt can deliver a message. */
public final class UndeliverableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public UndeliverableException() {
        this("the message cannot be read or routed");
    }

    public UndeliverableException(String reason) {
        super(reason, null, false, false);
    }
}
