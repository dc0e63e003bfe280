package dev.inlay.spring.outbox;

import org.jspecify.annotations.Nullable;

/**
 * Thrown when a table of the outbox or the inbox does not exist in the application's database, or cannot be used. The
 * message contains the SQL statements that create the table. Add them to a migration, or set
 * {@code inlay.outbox.create-tables=true}.
 */
public final class MissingTableException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param table the name of the table
     * @param statements the statements that create the table
     * @param cause the cause
     */
    public MissingTableException(String table, String statements, @Nullable Throwable cause) {
        super(
                "the application's database has no table " + table
                        + " that can be used (cure: create it in a migration as below, or set"
                        + " inlay.outbox.create-tables=true)\n" + statements,
                cause);
    }

    /**
     * Creates the exception.
     *
     * @param missing the exception for another table
     * @param moreStatements the statements that create a further table
     */
    public MissingTableException(MissingTableException missing, String moreStatements) {
        super(missing.getMessage() + "\n" + moreStatements, missing.getCause());
    }

    private MissingTableException(String message, Throwable cause) {
        super(message, cause);
    }

    /**
     * Creates the exception for a table of the application that has the name of one of Inlay.
     *
     * @param table the name of the table
     * @param statements the statements that create the table
     * @param cause the cause
     * @return the exception
     */
    public static MissingTableException ofForeignTable(String table, String statements, Throwable cause) {
        return new MissingTableException(
                "the application's database already has a table " + table
                        + " that is not Inlay's, since it lacks some of the"
                        + " columns below (cure: rename it, or choose another name with inlay.outbox.table or inlay.inbox.table)\n"
                        + statements,
                cause);
    }
}
