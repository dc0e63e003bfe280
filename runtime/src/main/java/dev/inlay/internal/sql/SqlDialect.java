package dev.inlay.internal.sql;

import java.util.List;

/**
 * A database with transactional DDL.
 *
 * @param countTables a query with {@code %s} for a name, whose result is 0 if there is no such table
 * @param begin the statements that begin a transaction and wait until no other instance migrates
 */
public record SqlDialect(String countTables, List<String> begin) {

    public static final SqlDialect SQLITE = new SqlDialect(
            "select count(*) from sqlite_master where name = '%s' collate nocase", List.of("begin immediate"));

    /** @param lock the number of an advisory lock. It must stay the same, since releases start side by side */
    public static SqlDialect postgresql(long lock) {
        return new SqlDialect(
                "select count(to_regclass('%s'))",
                // With a stricter default, the snapshot would be from before the wait for the lock.
                List.of("begin isolation level read committed", "select pg_advisory_xact_lock(" + lock + ")"));
    }
}
