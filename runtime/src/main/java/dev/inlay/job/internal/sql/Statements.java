package dev.inlay.job.internal.sql;

import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes statements in one connection. They have {@code ?} for parameters, and name the tables {@code inlay_jobs} and {@code
 * inlay_scheduler_replicas}. Blocking; for one thread at a time.
 *
 * <p>Keys of jobs, names of queues and ids of replicas are set and read as <em>keys</em>. Schedulers that share tables keep apart by a
 * prefix that their implementation adds to those. So each statement must be limited by a key, or by a range of keys.
 */
public interface Statements {

    /** The parameters of a statement, from 1 on. */
    interface Binder {
        void setKey(int index, String key) throws SQLException;

        void setString(int index, String text) throws SQLException;

        void setLong(int index, long number) throws SQLException;

        void setInt(int index, int number) throws SQLException;

        void setBytes(int index, byte @Nullable [] bytes) throws SQLException;
    }

    /** A row of a result. */
    interface Row {
        String getKey(String column) throws SQLException;

        String getString(String column) throws SQLException;

        long getLong(String column) throws SQLException;

        byte @Nullable [] getBytes(String column) throws SQLException;

        default int getInt(String column) throws SQLException {
            return Math.toIntExact(getLong(column));
        }
    }

    /** Sets the parameters of a statement. */
    @FunctionalInterface
    interface Parameters {
        void set(Binder statement) throws SQLException;
    }

    /** Reads a row. */
    @FunctionalInterface
    interface RowReader<T> {
        T read(Row row) throws SQLException;
    }

    <T> List<T> query(String sql, Parameters parameters, RowReader<T> reader) throws SQLException;

    /** Returns the number of changed rows. */
    int update(String sql, Parameters parameters) throws SQLException;

    /** Executes a statement several times, and returns the number of changed rows of each. */
    int[] updateAll(String sql, List<Parameters> parameters) throws SQLException;
}
