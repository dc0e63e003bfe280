package dev.inlay.internal.delivery;

/**
 * A subscription has stopped without handling an event that it had fetched. The event keeps its place in the consumer group: with a
 * back-off, newer events would pass it.
 */
public final class NotTakenException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public NotTakenException() {
        super("it is left for later", null, false, false);
    }
}
