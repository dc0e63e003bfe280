package dev.inlay.internal.deadletter;

/**
 * No attempt can deliver a message, but it should be kept. A listener tells that to the runtime, and the runtime to the outbox or to a
 * broker with {@link OwnDeadLetters.Place#SERVER}.
 */
public final class UndeliverableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public UndeliverableException() {
        this("the message cannot be read or routed");
    }

    public UndeliverableException(String reason) {
        super(reason, null, false, false);
    }
}
