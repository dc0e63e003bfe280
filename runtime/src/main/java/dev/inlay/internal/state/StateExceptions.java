package dev.inlay.internal.state;

import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorDetail;
import dev.inlay.internal.component.Outages;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StateOutcomeUnknownException;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.UnexpectedValueException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.UnaryOperator;

/** Converts the exceptions of stores and their drivers to those that callers catch. */
final class StateExceptions {

    /** The maximum depth of causes to search, since causes may be cyclic. */
    private static final int MAX_DEPTH = 8;

    private StateExceptions() {}

    static StateStoreException of(ErrorCode code, UnaryOperator<String> text, Throwable error) {
        return of(code, text, error, List.of());
    }

    /**
     * The exception for callers. Its cause is the store's exception.
     *
     * @param code the error code of the operation
     * @param text creates the message from the reason
     * @param details the details that Dapr adds to errors with this code
     */
    static StateStoreException of(
            ErrorCode code, UnaryOperator<String> text, Throwable error, List<ErrorDetail> details) {
        if (error instanceof BulkStateException bulk) {
            return bulk;
        } else if (error instanceof StateStoreException known && known.isComplete()) {
            return known;
        } else if (error instanceof UnexpectedValueException unexpected) {
            return unexpected;
        } else if (error instanceof MemoryLimitException limit) {
            return new StateStoreException(limit.code(), ErrorMessages.of(limit), limit);
        } else if (error instanceof ComponentError described) {
            return new StateStoreException(
                    code, described.httpStatus(), described.grpcStatus(), text.apply(described.quoted()), described);
        }
        String message = text.apply(ErrorMessages.of(error));
        if (error instanceof EtagMismatchException mismatch) {
            return new EtagMismatchException(code, message, mismatch);
        } else if (error instanceof InvalidEtagException invalid) {
            return new InvalidEtagException(code, message, invalid);
        } else if (error instanceof StateOutcomeUnknownException unknown) {
            return new StateOutcomeUnknownException(message, unknown.getCause());
        }
        return isUnavailable(error)
                ? new StateStoreUnavailableException(code, message, error)
                : new StateStoreException(code, message, error, details);
    }

    /**
     * Whether the store works but has rejected the request, as for an ETag mismatch. Another attempt would fail, too.
     */
    static boolean isRejection(Throwable error) {
        if (error instanceof BulkStateException bulk) {
            return bulk.failures().values().stream().allMatch(StateExceptions::isRejection);
        }
        return error instanceof EtagMismatchException
                || error instanceof InvalidEtagException
                || error instanceof UnexpectedValueException
                || (error instanceof StateStoreException known && known.isComplete())
                || error instanceof MemoryLimitException
                || error instanceof UnsupportedOperationException
                || error instanceof IllegalArgumentException;
    }

    /** Whether a write may have been executed although it failed: it was sent, but the result is unknown. */
    static boolean mayHaveSucceeded(Throwable error) {
        Throwable cause = error;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++, cause = cause.getCause()) {
            if (cause instanceof StateStoreUnavailableException unavailable) {
                return !unavailable.isWithoutEffect();
            } else if (cause instanceof ConnectException
                    || cause instanceof NoRouteToHostException
                    || cause instanceof UnknownHostException) {
                return false;
            }
        }
        return isUnavailable(error);
    }

    static boolean isUnavailable(Throwable error) {
        return Outages.caused(error);
    }
}
