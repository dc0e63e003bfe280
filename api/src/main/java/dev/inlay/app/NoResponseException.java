package dev.inlay.app;

import org.jspecify.annotations.Nullable;

/**
 * A call ended without a response: the connection could not be opened, or it broke. The message says so if the call may
 * have been executed anyway. Has no stack trace, because the cause is the network.
 */
public final class NoResponseException extends RuntimeException {

    /** What the message says of a call that may have been executed. */
    public static final String MAY_HAVE_BEEN_EXECUTED = "; the call may have been executed";

    private final boolean mayHaveBeenExecuted;

    /**
     * Creates the exception.
     *
     * @param reason which server did not respond, and why
     * @param mayHaveBeenExecuted whether any part of the request was sent
     */
    public NoResponseException(String reason, boolean mayHaveBeenExecuted, @Nullable Throwable cause) {
        super(reason + (mayHaveBeenExecuted ? MAY_HAVE_BEEN_EXECUTED : ""), cause, false, false);
        this.mayHaveBeenExecuted = mayHaveBeenExecuted;
    }

    /** Whether an error text, possibly of another instance, reports a call that may have been executed. */
    public static boolean isUncertain(@Nullable String message) {
        return message != null && message.contains(MAY_HAVE_BEEN_EXECUTED);
    }

    /** Whether the server may have received the request. If not, any request can be sent again. */
    public boolean mayHaveBeenExecuted() {
        return mayHaveBeenExecuted;
    }
}
