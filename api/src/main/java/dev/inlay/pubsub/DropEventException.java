package dev.inlay.pubsub;

import org.jspecify.annotations.Nullable;

/**
 * Thrown by a {@link Topic @Topic} or {@link dev.inlay.binding.Binding @Binding} method to reject an event permanently.
 * The event is not retried: the event of a topic goes to the dead letter topic if there is one. Otherwise, and always for
 * a binding, the event is logged and discarded.
 *
 * <p>To treat existing exception classes in the same way, list them in {@link Topic#dropOn}.
 */
public class DropEventException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /**
     * Creates the exception with a reason.
     *
     * @param message the reason, which is logged and added to the dead letter
     */
    public DropEventException(String message) {
        this(message, null);
    }

    /**
     * Creates the exception with a reason and a cause.
     *
     * @param message the reason, which is logged and added to the dead letter
     * @param cause the underlying exception, or {@code null}
     */
    public DropEventException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
