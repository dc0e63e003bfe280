package dev.inlay.spring.internal.transaction;

import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.sql.MySqlRows;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** Deletes the rows of an application that are older than their retention, after the start and each hour. Thread-safe. */
public final class RowExpiry {

    private static final Logger LOG = LoggerFactory.getLogger(RowExpiry.class);

    private static final Duration INTERVAL = Duration.ofHours(1);
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();

    /** @param column has the time of a row, in milliseconds */
    public record Rows(String table, String column, String app) {}

    private final SqlDatabase database;
    private final TableSchema schema;
    private final Rows rows;
    private final Duration retention;
    private final TimeSource time;
    private final InnoDb innoDb;
    private final Disposable.Swap cleanup = Disposables.swap();

    public RowExpiry(SqlDatabase database, TableSchema schema, Rows rows, Duration retention, TimeSource time) {
        this.database = database;
        this.schema = schema;
        this.rows = rows;
        this.retention = retention;
        this.time = time;
        this.innoDb = new InnoDb(database);
    }

    public void start() {
        cleanup.update(ExpiryCleanup.repeat(INTERVAL, Mono.defer(this::deleteOld), time));
    }

    public Mono<Void> deleteOld() {
        // The version is not known yet if the database was unavailable at the start.
        return schema.initialize()
                .then(Mono.defer(this::deleteOldest))
                .expand(deleted -> deleted == 0 ? Mono.empty() : deleteOldest())
                .doOnError(error -> LOG.debug("Old rows in {} were not deleted", rows.table(), error))
                .onErrorComplete()
                .then();
    }

    /** Only some: the time for a statement is limited, and after a long stop there are many. */
    private Mono<Long> deleteOldest() {
        long limit = time.now().minus(retention).toEpochMilli();
        return innoDb.isUsed().flatMap(isInnoDb -> isInnoDb ? deletePage(limit) : deleteMinute(limit));
    }

    /** By their keys, because InnoDB would lock the row after a range, which an open transaction may have added. */
    private Mono<Long> deletePage(long limit) {
        String isOld = "app = :app AND " + rows.column() + " < :time";
        Map<String, Object> values = Map.of("app", rows.app(), "time", limit);
        return database.query(
                        "SELECT id FROM " + rows.table() + " WHERE " + isOld + " ORDER BY " + rows.column() + " LIMIT "
                                + MySqlRows.PAGE_ROWS,
                        values,
                        row -> row.text("id"))
                .flatMap(ids -> ids.isEmpty() ? Mono.just(0L) : innoDb.delete(rows.table(), "id", ids, isOld, values));
    }

    private Mono<Long> deleteMinute(long limit) {
        return database.query(
                        "SELECT COALESCE(MIN(" + rows.column() + "), 0) AS oldest FROM " + rows.table()
                                + " WHERE app = :app",
                        Map.of("app", rows.app()),
                        row -> row.number("oldest"))
                .flatMap(oldest -> database.update(
                        "DELETE FROM " + rows.table() + " WHERE app = :app AND " + rows.column() + " < :time",
                        Map.of("app", rows.app(), "time", Math.min(limit, oldest.get(0) + MINUTE))));
    }

    public void stop() {
        // Not dispose, because a context can be started again.
        cleanup.update(Disposables.disposed());
    }
}
