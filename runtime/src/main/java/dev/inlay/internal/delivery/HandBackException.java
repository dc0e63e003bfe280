package dev.inlay.internal.delivery;

import java.time.Duration;

/** An event is for another instance of the application. That is no failure: it gets no back-off, and no broker gives it up. */
public final class HandBackException extends RuntimeException {

    /** The time until the event is offered again. */
    static final Duration PAUSE = Duration.ofSeconds(1);

    private static final long serialVersionUID = 1;

    public HandBackException() {
        this("only another instance of the application can handle the event");
    }

    public HandBackException(String reason) {
        super(reason, null, false, false);
    }
}
