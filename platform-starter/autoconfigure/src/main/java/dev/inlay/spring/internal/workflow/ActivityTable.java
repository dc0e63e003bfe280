package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.encryption.KeySource;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.spring.internal.transaction.CallerTransaction;
import dev.inlay.spring.internal.transaction.DatabaseService;
import dev.inlay.spring.internal.transaction.RowExpiry;
import dev.inlay.spring.internal.transaction.SideCalls;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.transaction.TableSchema;
import dev.inlay.spring.outbox.MissingTableException;
import dev.inlay.spring.outbox.UnsupportedDatabaseException;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The table that lets an activity commit exactly once. All attempts of a call have the same row. An attempt writes it first in its transaction,
 * so the database lets only one go on. The row then has either the result, or the last attempt that has failed for good. Thread-safe.
 */
public final class ActivityTable implements DatabaseService {

    public static final String NAME = "inlay_activities";

    /** The row is needed until the workflow has the result, and no paused instance can still run an attempt. */
    private static final Duration RETENTION = Duration.ofDays(7);

    /** The time in a row is rounded up to this, so that storing the result seldom changes an indexed column. If its page has room, no index is written. */
    private static final long AGE_STEP_MILLIS = 10_000;

    private static final List<String> DEFINITION = List.of(
            "CREATE TABLE {table} (app VARCHAR(255) NOT NULL, id VARCHAR(36) NOT NULL, task INT NOT NULL, done SMALLINT NOT NULL,"
                    + " result {large} NOT NULL, changed_at BIGINT NOT NULL, PRIMARY KEY (app, id)){options}",
            "CREATE INDEX {name}_age ON {table} (app, changed_at)");

    private static final String OF_CALL = " WHERE app = :app AND id = :id";

    private static final String CLAIM = "INSERT INTO " + NAME
            + " (app, id, task, done, result, changed_at) VALUES (:app, :id, :task, 0, :result, :now)";

    private static final String STORE = "UPDATE " + NAME + " SET done = 1, result = :result, changed_at = :now"
            + OF_CALL + " AND done = 0 AND task = :task";

    /**
     * {@link #STORE} for PostgreSQL. Until its statistics have the application, its planner takes the index of the ages for an update, and so
     * reads all rows of the application. A conflict is always found by the primary key. If there is none, the new row is not done.
     */
    private static final String STORE_BY_PRIMARY_KEY = CLAIM
            + " ON CONFLICT (app, id) DO UPDATE SET done = 1, result = excluded.result, changed_at = excluded.changed_at WHERE "
            + NAME + ".done = 0 AND " + NAME + ".task = excluded.task RETURNING done";

    /** What the row of a call says. */
    private record Outcome(boolean isDone, long task, String result) {}

    private final SqlDatabase database;
    private final String app;
    private final KeySource keys;
    private final TimeSource time;
    private final TableSchema schema;
    private final RowExpiry expiry;
    private final Disposable.Swap initialization = Disposables.swap();

    public ActivityTable(SqlDatabase database, String app, boolean mayCreate, KeySource keys, TimeSource time) {
        this.keys = keys;
        this.database = database;
        this.app = app;
        this.time = time;
        this.schema = new TableSchema(database, mayCreate, NAME, List.of(DEFINITION));
        this.expiry = new RowExpiry(database, schema, new RowExpiry.Rows(NAME, "changed_at", app), RETENTION, time);
    }

    /** In the caller's transaction. See {@link dev.inlay.internal.workflow.typed.activity.ExactlyOnce#run}. */
    public Mono<String> run(String key, int taskId, Mono<String> code) {
        return database.isInTransaction()
                .filter(isIn -> isIn)
                .switchIfEmpty(
                        Mono.error(
                                () -> new IllegalStateException(
                                        "its transaction manager does not share its"
                                                + " connection, so it could commit twice (expected: with JPA, a JpaDialect that does, as Hibernate's)")))
                .then(claim(key, taskId))
                .flatMap(isOwn -> isOwn
                        ? code.delayUntil(result -> keys.use(
                                SideCalls.awaitingKeys(database),
                                keyring -> store(key, taskId, keyring.encrypt(result))))
                        : result(key, taskId)
                                .switchIfEmpty(Mono.error(() -> new IllegalStateException(
                                        "this attempt has already failed, before a crash or in another instance"))));
    }

    /** In the caller's transaction. See {@link dev.inlay.internal.workflow.typed.activity.ExactlyOnce#abandon}. */
    public Mono<String> abandon(String key, int taskId) {
        return claim(key, taskId).flatMap(isOwn -> isOwn ? Mono.empty() : result(key, taskId));
    }

    /** The result that a call has committed, read outside of the caller's transaction. */
    public Mono<String> committed(String key) {
        return database.query(
                        "SELECT result FROM " + NAME + OF_CALL + " AND done = 1",
                        Map.of("app", app, "id", key),
                        row -> new String(row.bytes("result"), StandardCharsets.UTF_8))
                .flatMapIterable(found -> found)
                .singleOrEmpty()
                .flatMap(stored -> keys.use(keyring -> Mono.just(keyring.decrypt(stored))));
    }

    /** Waits for a transaction that has the row. False if that or an earlier one has committed, or has ended this attempt. */
    private Mono<Boolean> claim(String key, int taskId) {
        return Mono.defer(() -> {
            Map<String, Object> values = values(key, taskId, "");
            String update = "UPDATE " + NAME + " SET task = :task, changed_at = :now" + OF_CALL
                    + " AND done = 0 AND task < :task";
            return schema.insertIfAbsent(CLAIM, values)
                    .flatMap(isNew -> isNew
                            ? Mono.just(true)
                            : database.updateInTransaction(update, values).map(rows -> rows > 0));
        });
    }

    /**
     * Also without a result, because it shows that the transaction is intact. The code may have caught the error with which the database has
     * ended it: PostgreSQL then answers a commit with a silent rollback, and MySQL begins another transaction.
     */
    private Mono<Boolean> store(String key, int taskId, String result) {
        Map<String, Object> values = values(key, taskId, result);
        return database.product()
                .flatMap(product -> SqlProduct.POSTGRESQL.hasName(product)
                        ? CallerTransaction.query(database, STORE_BY_PRIMARY_KEY, values, row -> row.number("done"))
                                .map(found -> found.contains(1L))
                        : database.updateInTransaction(STORE, values).map(rows -> rows > 0))
                .filter(isStored -> isStored)
                .switchIfEmpty(
                        Mono.error(
                                () -> new IllegalStateException(
                                        "its transaction was rolled back while it ran, as after a deadlock whose exception it has caught")));
    }

    private Map<String, Object> values(String key, int taskId, String result) {
        long now = (time.now().toEpochMilli() / AGE_STEP_MILLIS + 1) * AGE_STEP_MILLIS;
        byte[] bytes = result.getBytes(StandardCharsets.UTF_8);
        return Map.of("app", app, "id", key, "task", taskId, "result", bytes, "now", now);
    }

    /** After a claim that has failed. Empty if this attempt has been abandoned. */
    private Mono<String> result(String key, int taskId) {
        String query = "SELECT done, task, result FROM " + NAME + OF_CALL;
        Map<String, String> values = Map.of("app", app, "id", key);
        Function<SqlDatabase.Row, Outcome> reader = row -> new Outcome(
                row.number("done") != 0, row.number("task"), new String(row.bytes("result"), StandardCharsets.UTF_8));
        return CallerTransaction.query(database, query, values, reader)
                .flatMapIterable(found -> found)
                .filter(outcome -> outcome.isDone() || outcome.task() >= taskId)
                .singleOrEmpty()
                // With snapshot isolation, the commit that the claim has waited for may not be visible. That is no
                // proof of a failure.
                .switchIfEmpty(Mono.error(() ->
                        new IllegalStateException("another attempt has changed its row in " + NAME + " meanwhile")))
                .filter(Outcome::isDone)
                .flatMap(outcome -> keys.use(
                        SideCalls.awaitingKeys(database), keyring -> Mono.just(keyring.decrypt(outcome.result()))));
    }

    /** Without the table no such activity can run, so that fails the start. */
    @Override
    public Mono<Void> start() {
        return schema.initialize()
                .onErrorResume(
                        error -> !(error instanceof MissingTableException
                                || error instanceof UnsupportedDatabaseException
                                || error instanceof NewerFormatException),
                        unavailable -> Mono.fromRunnable(this::initializeLater))
                .onErrorResume(UnsupportedDatabaseException.class, unsupported -> refuseProduct())
                .then(Mono.fromRunnable(expiry::start));
    }

    /** Without the cause, whose advice is for the outbox. */
    private Mono<Void> refuseProduct() {
        return database.product()
                .flatMap(product -> Mono.error(new IllegalStateException("activities with @Transactional cannot commit"
                        + " exactly once in the database " + product
                        + " (expected: PostgreSQL, MySQL, MariaDB or H2; cure:"
                        + " move @Transactional to a bean that the activity calls, and make that idempotent)")));
    }

    private void initializeLater() {
        initialization.update(schema.initialize()
                .retryWhen(
                        Retry.fixedDelay(Long.MAX_VALUE, Duration.ofSeconds(5)).scheduler(time.scheduler()))
                .subscribe());
    }

    @Override
    public Mono<Void> stop() {
        return Mono.fromRunnable(() -> {
            initialization.dispose();
            expiry.stop();
        });
    }
}
