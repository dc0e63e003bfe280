package dev.inlay.internal.network.app;

import dev.inlay.app.NoResponseException;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the attempts at one call. The last error alone does not show that an earlier attempt may have been executed,
 * so this class adds it to the error that the caller gets. Whether an attempt of another instance may have been
 * executed is known from its error text only. Thread-safe.
 */
public final class CallAttempts {

    private volatile boolean mayHaveBeenExecuted;

    /** The application responded to an attempt, or an attempt was cancelled while it was in progress. */
    public void recordPossibleExecution() {
        mayHaveBeenExecuted = true;
    }

    /** An attempt failed with this error text. */
    public void recordError(@Nullable String message) {
        mayHaveBeenExecuted |= NoResponseException.isUncertain(message);
    }

    /**
     * An attempt ended with a gRPC status, either the application's own or that of an instance that could not reach it.
     */
    public void recordStatus(@Nullable String description) {
        mayHaveBeenExecuted |= !isConnectionError(description) || NoResponseException.isUncertain(description);
    }

    /** The last error text, with a note if any attempt may have been executed. */
    public @Nullable String describeError(@Nullable String lastError) {
        return mayHaveBeenExecuted && !NoResponseException.isUncertain(lastError)
                ? (lastError == null ? "" : lastError) + NoResponseException.MAY_HAVE_BEEN_EXECUTED
                : lastError;
    }

    /**
     * As {@link #describeError}, for the description of a gRPC status. A status of the application itself stays
     * unchanged.
     */
    public @Nullable String describeStatus(@Nullable String description) {
        return isConnectionError(description) ? describeError(description) : description;
    }

    private static boolean isConnectionError(@Nullable String description) {
        return description != null && description.startsWith(ConnectionFailureInterceptor.CONNECTION_ERROR);
    }
}
