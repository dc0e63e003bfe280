package dev.inlay.component.mongodb.internal;

import com.mongodb.MongoBulkWriteException;
import com.mongodb.MongoCommandException;
import com.mongodb.MongoConnectionPoolClearedException;
import com.mongodb.MongoException;
import com.mongodb.MongoExecutionTimeoutException;
import com.mongodb.MongoIncompatibleDriverException;
import com.mongodb.MongoNodeIsRecoveringException;
import com.mongodb.MongoNotPrimaryException;
import com.mongodb.MongoOperationTimeoutException;
import com.mongodb.MongoSecurityException;
import com.mongodb.MongoSocketException;
import com.mongodb.MongoTimeoutException;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

/** Says what a failure of the driver means for the caller. */
record MongoFailures(MongoMetadata metadata) {

    private static final int UNAUTHORIZED = 13;
    private static final int AUTHENTICATION_FAILED = 18;
    private static final int INDEX_OPTIONS_CONFLICT = 85;

    Throwable of(ErrorCode code, Throwable error) {
        if (error instanceof RejectedExecutionException) {
            return StateStoreUnavailableException.withoutEffect(code, ErrorMessages.of(error), error);
        }
        if (error instanceof TimeoutException) {
            return new StateStoreUnavailableException(
                    code,
                    server() + " has not completed the operation within "
                            + metadata.timeout().toMillis() + " ms (cure: check the server, or raise operationTimeout)",
                    error);
        }
        if (!(error instanceof MongoException failure)) {
            return error;
        }
        String message = describe(failure);
        // The option timeoutMS also ends operations that the server has received.
        if (failure instanceof MongoOperationTimeoutException
                || failure.hasErrorLabel(MongoException.UNKNOWN_TRANSACTION_COMMIT_RESULT_LABEL)) {
            return new StateStoreUnavailableException(code, message, failure);
        }
        // If a retry finds no server, the driver reports the failure of the first attempt instead.
        if (failure instanceof MongoTimeoutException
                || failure.hasErrorLabel(MongoException.TRANSIENT_TRANSACTION_ERROR_LABEL)) {
            return StateStoreUnavailableException.withoutEffect(code, message, failure);
        }
        return isUnavailable(failure)
                ? new StateStoreUnavailableException(code, message, failure)
                : new StateStoreException(code, message, failure);
    }

    /** The same at the start, where it matters whether another attempt can succeed. */
    Throwable atStart(Throwable reported) {
        if (reported.getCause() instanceof MongoException failure
                && (isWrongLogin(failure)
                        || failure.getCode() == UNAUTHORIZED
                        || failure.getCode() == INDEX_OPTIONS_CONFLICT
                        || failure instanceof MongoIncompatibleDriverException)) {
            return new InvalidComponentException(describe(failure));
        }
        return reported;
    }

    /** For a result of {@link #of}. */
    static boolean isUnauthorized(Throwable reported) {
        return reported.getCause() instanceof MongoException failure && failure.getCode() == UNAUTHORIZED;
    }

    private static boolean isWrongLogin(MongoException failure) {
        // Atlas has a code of its own.
        return failure instanceof MongoSecurityException
                && failure.getCause() instanceof MongoCommandException refusal
                && (refusal.getCode() == AUTHENTICATION_FAILED
                        || refusal.getErrorMessage().contains("bad auth"));
    }

    private static boolean isUnavailable(MongoException failure) {
        return failure instanceof MongoSocketException
                || failure instanceof MongoNotPrimaryException
                || failure instanceof MongoNodeIsRecoveringException
                || failure instanceof MongoConnectionPoolClearedException
                || failure instanceof MongoExecutionTimeoutException
                || failure.hasErrorLabel("RetryableWriteError")
                || (failure instanceof MongoSecurityException && !isWrongLogin(failure))
                || (failure instanceof MongoBulkWriteException bulk && bulk.getWriteConcernError() != null);
    }

    private String describe(MongoException failure) {
        if (isWrongLogin(failure)) {
            return server() + " refuses the user or password (cure: correct them; a user of another database than "
                    + metadata.namespace().getDatabaseName() + " needs an option as authSource=admin)";
        }
        String advice = switch (failure.getCode()) {
            case UNAUTHORIZED ->
                " (expected: a user with the role readWrite on "
                        + metadata.namespace().getDatabaseName() + ")";
            case INDEX_OPTIONS_CONFLICT -> " (cure: drop the index on _ttl, so that it is created anew)";
            default -> "";
        };
        return server() + ": " + reason(failure) + advice;
    }

    private static String reason(MongoException failure) {
        if (failure.getCode() == UNAUTHORIZED) {
            // The server's message repeats the command.
            return "not authorized";
        }
        if (failure instanceof MongoCommandException command) {
            return command.getErrorMessage();
        }
        Throwable root = ErrorMessages.rootCause(failure);
        return failure.getCause() == null
                ? ErrorMessages.of(failure)
                : ErrorMessages.of(failure) + ": " + ErrorMessages.of(root);
    }

    String server() {
        return "MongoDB at " + metadata.url();
    }
}
