package dev.inlay.spring.outbox;

/** Thrown when the outbox or the inbox is used with a database other than PostgreSQL, MySQL, MariaDB or H2. */
public final class UnsupportedDatabaseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param product the name of the database product
     */
    public UnsupportedDatabaseException(String product) {
        super("the outbox and the inbox do not support the database " + product
                + " (expected: PostgreSQL, MySQL, MariaDB or H2)");
    }
}
