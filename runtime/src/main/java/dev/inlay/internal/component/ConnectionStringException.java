package dev.inlay.internal.component;

import dev.inlay.component.InvalidComponentException;

/** The cause of an {@link InvalidComponentException} that is about the connection string, which the user may not have written. */
public final class ConnectionStringException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private ConnectionStringException(String message) {
        super(message, null, false, false);
    }

    public static InvalidComponentException refusal(String message) {
        return new InvalidComponentException(message, new ConnectionStringException(message));
    }
}
