package dev.inlay.state;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when optimistic locking fails: another writer has changed the value since it was read, or has created a value
 * that was required to be absent. Read the value again, reapply the change, and save it with the new ETag.
 */
public final class EtagMismatchException extends StateStoreException {

    /**
     * Creates the exception for a rejected write.
     *
     * @param key the key that was to be written
     * @param etag the ETag that the write required, or {@code null} if it required that the key has no value
     * @param cause the exception of the store's driver, or {@code null}
     */
    public EtagMismatchException(String key, @Nullable String etag, @Nullable Throwable cause) {
        super(
                StateError.SAVE,
                409,
                ErrorCode.GrpcStatus.ABORTED,
                "possible etag mismatch. error from state store: key " + key
                        + (etag == null ? " was written by another" : " no longer has etag " + etag),
                cause);
    }

    /**
     * The same failure with the message of an operation.
     *
     * @param code the error code
     * @param message the message
     * @param cause the cause
     */
    public EtagMismatchException(ErrorCode code, String message, EtagMismatchException cause) {
        super(code, 409, ErrorCode.GrpcStatus.ABORTED, message, cause);
    }
}
