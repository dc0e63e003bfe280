package dev.inlay.component.mysql.internal;

import dev.inlay.component.PermanentFailure;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.sql.Connector.Fault;
import dev.inlay.internal.sql.ForeignTableException;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

/** MySQL or MariaDB could not do something. The message names the database and the cause. */
final class MySqlException extends InlayException implements PermanentFailure {

    private static final int LOCK_TIMEOUT = 1205;
    private static final int NO_RIGHT = 1142;

    /** A deadlock, and a row that MariaDB's snapshot isolation has found changed. Both roll the transaction back. */
    private static final Set<Integer> CONFLICT = Set.of(1213, 1020);

    /** A server that is read-only, a transaction that is, InnoDB in read-only mode, and a Galera node outside of its cluster. */
    private static final Set<Integer> NOT_WRITABLE = Set.of(MySqlProbes.READ_ONLY, 1792, 1836, 1047);

    /** A shutdown, and a connection that was killed or idle for too long. */
    private static final Set<Integer> DISCONNECTED = Set.of(1053, 1927, 4031);

    /** A refused login or right, an unknown database, and a variable of the connection string that is unknown or has an invalid value. */
    private static final Set<Integer> PERMANENT = Set.of(1044, 1045, 1049, NO_RIGHT, 1698, 1193, 1231, 1232);

    /** A text has characters that the character set of its column lacks. */
    private static final Set<Integer> FOREIGN_CHARACTERS = Set.of(1267, 1270, 1271, 1366, 3854, 3988);

    /** A refused command, column or database, and a table or column that does not exist. */
    private static final Set<Integer> NO_TABLE_OR_RIGHT = Set.of(1142, 1143, 1044, 1146, 1054);

    /** MariaDB's driver has replaced a lost connection, and does not know what became of the statement. */
    private static final String RECONNECTED = "25S03";

    private static final int DUPLICATE_KEY = 1062;
    private static final int INVALID_TIME = 1292;

    private final int code;
    private final Fault fault;
    private final boolean isBeforeWork;

    /** @param isBeforeWork whether no statement of the work has been sent */
    MySqlException(String address, SQLException cause, boolean isBeforeWork) {
        super(CommonError.INTERNAL, "MySQL at " + address + ": " + reason(cause), cause);
        this.code = cause.getErrorCode();
        this.fault = classify(cause);
        this.isBeforeWork = isBeforeWork;
    }

    static Fault classify(SQLException error) {
        int code = error.getErrorCode();
        if (CONFLICT.contains(code)) {
            return Fault.DEADLOCK;
        }
        if (NOT_WRITABLE.contains(code)) {
            return Fault.READ_ONLY;
        }
        boolean isDisconnected = String.valueOf(error.getSQLState()).startsWith("08")
                || RECONNECTED.equals(error.getSQLState())
                || ErrorMessages.rootCause(error) instanceof IOException
                || DISCONNECTED.contains(code);
        return isDisconnected ? Fault.DISCONNECTED : Fault.OTHER;
    }

    private static String reason(SQLException cause) {
        Throwable root = ErrorMessages.rootCause(cause);
        return root instanceof ConnectException
                ? "connection refused"
                : ErrorMessages.of(root).replaceFirst("^\\(conn=\\d+\\) ", "");
    }

    /** Adds the statements for an administrator if the user has no right to execute them. */
    static SQLException withAdviceOnRights(SQLException error, List<String> statements, String tables) {
        return error.getErrorCode() != NO_RIGHT
                ? error
                : new SQLException(
                        ErrorMessages.of(error)
                                + " (expected: the right to create tables, or that an administrator grants"
                                + " SELECT, INSERT, UPDATE and DELETE on " + tables
                                + " and executes these statements:\n"
                                + String.join(";\n", statements) + ";\n)",
                        error.getSQLState(),
                        NO_RIGHT);
    }

    static boolean isAboutCharacters(SQLException error) {
        return FOREIGN_CHARACTERS.contains(error.getErrorCode());
    }

    static boolean isAboutTime(SQLException error) {
        return error.getErrorCode() == INVALID_TIME;
    }

    boolean isDuplicateKey() {
        return code == DUPLICATE_KEY;
    }

    boolean isLockTimeout() {
        return code == LOCK_TIMEOUT;
    }

    /** Whether the server has refused a statement on a connection that still works, so that the work has been rolled back. */
    boolean isRefusal() {
        return !isBeforeWork && (fault == Fault.OTHER || fault == Fault.DEADLOCK);
    }

    boolean lacksTableOrRight() {
        return NO_TABLE_OR_RIGHT.contains(code);
    }

    /** Whether the work has certainly changed nothing, and may succeed later. */
    boolean isWithoutEffect() {
        return isBeforeWork || fault == Fault.READ_ONLY || fault == Fault.DEADLOCK || code == LOCK_TIMEOUT;
    }

    @Override
    public boolean isRetryable() {
        return fault == Fault.DISCONNECTED || isWithoutEffect();
    }

    @Override
    public boolean isPermanent() {
        return PERMANENT.contains(code) || getCause() instanceof ForeignTableException;
    }
}
