package dev.inlay.component.mysql;

import dev.inlay.component.PermanentFailure;
import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorMessages;
import dev.inlay.error.InlayException;
import dev.inlay.internal.sql.Connector.Fault;
import java.io.IOException;
import java.net.ConnectException;
import java.sql.SQLException;
import java.util.Set;

/** MySQL or MariaDB could not do something. The message names the database and the cause. */
final class MySqlException extends InlayException implements PermanentFailure {

    private static final int READ_ONLY = 1290;
    private static final int LOCK_TIMEOUT = 1205;
    private static final int DEADLOCK = 1213;

    /** A server that is read-only, a transaction that is, InnoDB in read-only mode, and a Galera node outside of its cluster. */
    private static final Set<Integer> NOT_WRITABLE = Set.of(READ_ONLY, 1792, 1836, 1047);

    /** A shutdown, and a connection that was killed or idle for too long. */
    private static final Set<Integer> DISCONNECTED = Set.of(1053, 1927, 4031);

    /** A refused login or right, and a variable of the connection string that is unknown or has an invalid value. */
    private static final Set<Integer> PERMANENT = Set.of(1044, 1045, 1142, 1698, 1193, 1231, 1232);

    /** A text has characters that the character set of its column lacks. */
    private static final Set<Integer> FOREIGN_CHARACTERS = Set.of(1267, 1270, 1271, 1366, 3854, 3988);

    /** A refused command, column or database, and a table or column that does not exist. */
    private static final Set<Integer> NO_TABLE_OR_RIGHT = Set.of(1142, 1143, 1044, 1146, 1054);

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
        if (code == DEADLOCK) {
            return Fault.DEADLOCK;
        }
        if (NOT_WRITABLE.contains(code)) {
            return Fault.READ_ONLY;
        }
        boolean isDisconnected = String.valueOf(error.getSQLState()).startsWith("08")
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

    static SQLException readOnly() {
        return new SQLException("the server is read-only (expected: the address of the primary)", "HY000", READ_ONLY);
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
        return PERMANENT.contains(code);
    }
}
