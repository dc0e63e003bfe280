package dev.inlay.state;

import dev.inlay.error.StateError;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when it is unknown whether the store has executed a conditional write or deletion. Either the response was
 * lost, or a retry was rejected, possibly because the first attempt had succeeded.
 *
 * <p>Read the value before you try again. Otherwise the change may be applied twice, or conflict with itself.
 */
public final class StateOutcomeUnknownException extends StateStoreException {

    /**
     * Creates the exception.
     *
     * @param message the detail message
     * @param cause the failure of the connection, or {@code null}
     */
    public StateOutcomeUnknownException(String message, @Nullable Throwable cause) {
        super(StateError.OUTCOME_UNKNOWN, message, cause);
    }
}
