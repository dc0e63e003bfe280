package dev.inlay.internal.sql;

import java.sql.SQLException;

/** Something else in the database has the name of a component's table. Whoever finds it must leave it as it is. */
public final class ForeignTableException extends SQLException {

    private static final long serialVersionUID = 1;

    /**
     * @param column one that the component's table would have
     * @param fields the metadata fields that give the table another name
     */
    public ForeignTableException(String table, String column, String fields) {
        super("the database already has a table, view or type " + table
                + " that is not this component's, since the column " + column
                + " does not exist in it (cure: rename it, or set another " + fields + ")");
    }
}
