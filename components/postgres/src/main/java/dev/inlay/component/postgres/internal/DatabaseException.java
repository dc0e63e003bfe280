package dev.inlay.component.postgres.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.PermanentFailure;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.sql.Connector.Fault;
import dev.inlay.internal.sql.ForeignTableException;
import dev.inlay.internal.sql.PostgresProbes;
import dev.inlay.internal.support.ErrorMessages;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** PostgreSQL could not do something. The message names the database and the cause. */
public final class DatabaseException extends InlayException implements PermanentFailure {

    /** The error code of PostgreSQL for missing rights. */
    static final String NO_RIGHT = "42501";

    static final String NOT_UNIQUE = "23505";

    static final String NO_TABLE = "42P01";
    static final String NO_COLUMN = "42703";
    static final String LOCK_TIMEOUT = "55P03";

    private static final String NO_DATABASE = "3D000";
    /** As when the server lacks a protection that is required, or asks for a password and there is none. */
    private static final String REJECTED_BY_DRIVER = "08004";

    private static final String PROTOCOL_VIOLATION = "08P01";
    private static final String DEADLOCK = "40P01";
    private static final String CONNECTION_FAILURE = "08006";

    private final String code;
    private final boolean isOfConnecting;

    private DatabaseException(String code, String message, Throwable cause) {
        this(code, message, cause, false);
    }

    private DatabaseException(String code, String message, @Nullable Throwable cause, boolean isOfConnecting) {
        super(CommonError.INTERNAL, message, cause);
        this.code = code;
        this.isOfConnecting = isOfConnecting;
    }

    static DatabaseException of(String address, Throwable cause) {
        return of(address, cause, false);
    }

    /** @param isBeforeWork whether no statement has been sent */
    static DatabaseException of(String address, Throwable cause, boolean isBeforeWork) {
        if (cause instanceof DatabaseException known) {
            return known;
        }
        String state = cause instanceof SQLException sql ? sql.getSQLState() : null;
        Throwable root = ErrorMessages.rootCause(cause);
        if (state == null) {
            state = root instanceof IOException ? CONNECTION_FAILURE : "";
        }
        return new DatabaseException(state, "PostgreSQL at " + address + ": " + reason(root), cause, isBeforeWork);
    }

    private static String reason(Throwable root) {
        String ofServer = root instanceof SQLException sql ? JdbcDriver.get().serverMessage(sql) : null;
        if (ofServer != null) {
            return ofServer;
        }
        if (root instanceof EOFException) {
            return "the connection was closed";
        }
        return root instanceof ConnectException ? "connection refused" : ErrorMessages.of(root);
    }

    /** The failures of all hosts as one. */
    static DatabaseException ofAll(List<DatabaseException> failures) {
        DatabaseException first = failures.get(0);
        Throwable cause = failures.size() == 1 ? first.getCause() : first;
        if (cause != null && failures.stream().allMatch(DatabaseException::refusesLogin)) {
            cause = new LoginRefusedException(cause);
        }
        return failures.size() == 1
                ? new DatabaseException(first.code, String.valueOf(first.getMessage()), cause, true)
                : new DatabaseException(
                        CONNECTION_FAILURE,
                        failures.stream().map(Throwable::getMessage).collect(Collectors.joining("; ")),
                        cause,
                        true);
    }

    /** PgBouncer has one code for all its errors. */
    private boolean refusesLogin() {
        return isOfClass("28")
                || has(NO_DATABASE)
                || has(REJECTED_BY_DRIVER)
                || (has(PROTOCOL_VIOLATION) && String.valueOf(getMessage()).contains("authentication failed"));
    }

    /** Whether the server is unreachable, is starting or stopping, or is read-only, as during a failover. */
    boolean isUnavailable() {
        return fault() != Fault.OTHER;
    }

    Fault fault() {
        return PostgresProbes.faultOf(code);
    }

    /** Whether the work has certainly not begun: there was no connection, the server is read-only, or a lock was not granted. */
    boolean isBeforeWork() {
        return isOfConnecting || has(PostgresProbes.READ_ONLY) || has(LOCK_TIMEOUT);
    }

    /** Whether the statement was rolled back because of a concurrent transaction, and can be repeated. */
    boolean isCollision() {
        return has(NOT_UNIQUE) || has(DEADLOCK);
    }

    /** Whether the statement was rolled back because of a parameter that is malformed or too large. */
    boolean isAboutData() {
        return code.startsWith("22") || code.startsWith("54");
    }

    /** Whether a text is no value of its type. For valid JSON, only an unpaired surrogate causes that. */
    boolean isInvalidText() {
        return code.equals("22P02");
    }

    @Override
    public boolean isRetryable() {
        return isUnavailable();
    }

    /** The same with an advice. */
    DatabaseException withAdvice(String advice) {
        return new DatabaseException(code, getMessage() + " (" + advice + ")", this);
    }

    /** @param prefix the first two characters of a code */
    boolean isOfClass(String prefix) {
        return code.startsWith(prefix);
    }

    boolean has(String otherCode) {
        return code.equals(otherCode);
    }

    /** Another attempt does not help if a right is missing, if the tables are newer or not Inlay's, or if the data source is unfit. */
    @Override
    public boolean isPermanent() {
        return has(NO_RIGHT)
                || getCause() instanceof NewerFormatException
                || getCause() instanceof ForeignTableException
                || getCause() instanceof InvalidComponentException;
    }
}
