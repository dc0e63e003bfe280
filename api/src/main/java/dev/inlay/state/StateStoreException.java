package dev.inlay.state;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a request to a state store fails. {@link #code()} identifies the error, usually as a constant of
 * {@link StateError}, and {@link #isRetryable()} tells whether the same request can succeed later.
 *
 * <p>The failures that an application can handle have subclasses: {@link EtagMismatchException},
 * {@link StateStoreUnavailableException}, {@link StateOutcomeUnknownException} and {@link BulkStateException}.
 */
public class StateStoreException extends InlayException {

    /**
     * Creates an exception with the HTTP and gRPC statuses of its error code.
     *
     * @param code the error code of the operation
     * @param message the detail message
     * @param cause the underlying exception, or {@code null}
     */
    public StateStoreException(ErrorCode code, String message, @Nullable Throwable cause) {
        super(code, message, cause);
    }

    /**
     * An exception with error details.
     *
     * @param code the error code
     * @param message the message
     * @param cause the cause
     * @param details the details for callers of the API
     */
    public StateStoreException(ErrorCode code, String message, @Nullable Throwable cause, List<ErrorDetail> details) {
        super(code, message, cause, details);
    }

    /**
     * Creates the exception for a store that has no transactions.
     *
     * @param store the name of the store
     * @return the exception
     */
    public static StateStoreException notTransactional(String store) {
        return new StateStoreException(
                StateError.STORE_NOT_TRANSACTIONAL,
                StateError.STORE_NOT_TRANSACTIONAL.text(store),
                null,
                List.of(
                        new ErrorDetail.Resource("state", store),
                        new ErrorDetail.Help(
                                "https://docs.dapr.io/reference/components-reference/supported-state-stores/",
                                "Check the list of state stores and the features they support")));
    }

    /**
     * Creates the exception for a transaction that has more operations than its store accepts.
     *
     * @param store the name of the store
     * @param operations the number of operations in the transaction
     * @param limit the maximum number of operations that the store accepts
     * @return an exception with the code {@link StateError#STORE_TOO_MANY_TRANSACTIONS}
     */
    public static StateStoreException tooManyOperations(String store, int operations, int limit) {
        Map<String, String> sizes = Map.of(
                "currentOpsTransaction", String.valueOf(operations), "maxOpsPerTransaction", String.valueOf(limit));
        return new StateStoreException(
                StateError.STORE_TOO_MANY_TRANSACTIONS,
                StateError.STORE_TOO_MANY_TRANSACTIONS.text(operations, limit),
                null,
                List.of(
                        new ErrorDetail.Resource("state", store),
                        new ErrorDetail.Info("DAPR_STATE_TOO_MANY_TRANSACTIONS", sizes)));
    }

    /** {@return whether the error explains itself completely, so that nothing is to be added on its way to the caller} */
    public boolean isComplete() {
        return !details().isEmpty();
    }

    /**
     * Creates an exception whose statuses differ from those of its error code.
     *
     * @param code the error code of the operation
     * @param httpStatus the status with which the HTTP API reports the error
     * @param grpcStatus the status with which the gRPC API reports the error
     * @param message the detail message
     * @param cause the underlying exception, or {@code null}
     */
    public StateStoreException(
            ErrorCode code,
            int httpStatus,
            ErrorCode.GrpcStatus grpcStatus,
            String message,
            @Nullable Throwable cause) {
        super(code, httpStatus, grpcStatus, message, cause);
    }
}
