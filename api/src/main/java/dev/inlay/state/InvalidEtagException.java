package dev.inlay.state;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when an ETag does not have the format of the store's ETags. Use only ETags that were read from the same store.
 * An ETag that is merely out of date causes an {@link EtagMismatchException} instead.
 */
public final class InvalidEtagException extends StateStoreException {

    /**
     * Creates the exception for a rejected ETag.
     *
     * @param key the key that was to be written
     * @param etag the rejected ETag
     * @param expected a description of the format that the store expects
     * @param cause the exception from parsing the ETag, or {@code null}
     */
    public InvalidEtagException(String key, String etag, String expected, @Nullable Throwable cause) {
        super(
                StateError.SAVE,
                400,
                ErrorCode.GrpcStatus.INVALID_ARGUMENT,
                "invalid etag value: '" + etag + "' for key " + key + " (expected: " + expected + ")",
                cause);
    }

    /**
     * The same failure with the message of an operation.
     *
     * @param code the error code
     * @param message the message
     * @param cause the cause
     */
    public InvalidEtagException(ErrorCode code, String message, InvalidEtagException cause) {
        super(code, 400, ErrorCode.GrpcStatus.INVALID_ARGUMENT, message, cause);
    }
}
