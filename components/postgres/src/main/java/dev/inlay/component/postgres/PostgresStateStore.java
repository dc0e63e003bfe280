package dev.inlay.component.postgres;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorMessages;
import dev.inlay.error.StateError;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.internal.JoinableStore;
import dev.inlay.state.internal.SqlTransaction;
import dev.inlay.state.internal.TimeOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores state in PostgreSQL, in the same tables as Dapr. */
final class PostgresStateStore implements StateStore, JoinableStore {

    private static final int PAGE_KEYS = 256;

    /** Every statement finds its rows by their keys, whatever the statistics of a new table say, so one plan serves all executions. */
    private static final Map<String, String> SETTINGS = Map.of(
            "plan_cache_mode", "force_generic_plan",
            "enable_seqscan", "off",
            "jit", "off",
            "lock_timeout", LockWaits.LOCK_TIMEOUT);

    private final ComponentContext context;
    private final Server server;
    private final StateTable table;
    private final Duration cleanupInterval;
    private final StateStatements statements;
    private final LockWaits locks;
    private final ReadBatcher reads;
    private final WriteBatcher writes;
    /** Writes without a batcher. */
    private final StateWriter writer;

    private final TableIdentity identity;
    /** Queries and lists of keys can be slow, and leave half of the connections to the others. */
    private final Limiter scans;
    /** With the planner's defaults. */
    private final Database scanning;
    /** Null unless this is the store for one call in a transaction of the application. */
    private final @Nullable Sql caller;

    private final Disposable.Swap cleanup = Disposables.swap();

    /** @param cleanupInterval how often expired rows are deleted; zero or less for never */
    PostgresStateStore(ComponentContext context, Server server, StateTable table, Duration cleanupInterval) {
        Database database = server.database(SETTINGS);
        this.context = context;
        this.server = server;
        this.table = table;
        this.cleanupInterval = cleanupInterval;
        this.statements = new StateStatements(table);
        this.locks = server.lockWaits(database);
        this.reads = new ReadBatcher(database, locks, statements, this::value);
        this.writer = new StateWriter(locks, table.layout(), statements);
        this.writes = new WriteBatcher(database, new StateWriter(database, table.layout(), statements), writer);
        this.identity = new TableIdentity(database, table);
        this.scans =
                new Limiter("state store " + context.name(), database.pool().size() / 2, QueueLimit.STANDARD);
        this.scanning = server.database(Map.of("jit", "off"));
        this.caller = null;
    }

    /** The same store for one call on another connection. It is neither initialized nor closed. */
    private PostgresStateStore(PostgresStateStore store, CallerConnection caller) {
        this.context = store.context;
        this.server = store.server;
        this.table = store.table;
        this.cleanupInterval = store.cleanupInterval;
        this.statements = store.statements;
        this.locks = store.locks;
        this.reads = store.reads;
        this.writer = new StateWriter(caller, table.layout(), statements);
        this.writes = store.writes;
        this.identity = store.identity;
        this.scans = store.scans;
        this.scanning = store.scanning;
        this.caller = caller;
    }

    @Override
    public Mono<StateStore> join(SqlTransaction transaction) {
        return identity.isReachedBy(transaction)
                .filter(isReached -> isReached)
                .map(isReached -> new PostgresStateStore(this, new CallerConnection(transaction)));
    }

    @Override
    public Mono<Void> init() {
        return server.migrate(table.format(), table.lockAgainstDapr(), table.name() + ", " + table.metadataName())
                .then(select(statements.select, row -> true, ""))
                .onErrorMap(DatabaseException.class, this::withAdviceOnTable)
                .then(Mono.fromRunnable(this::scheduleCleanup));
    }

    private DatabaseException withAdviceOnTable(DatabaseException error) {
        if (error.has(DatabaseException.NO_COLUMN)) {
            return error.withAdvice("the table " + table.name() + " is not one of " + context.type() + " "
                    + context.version() + "; expected: the version that has created it, or another tableName in v1 or"
                    + " tablePrefix in v2");
        }
        return error.has(DatabaseException.NO_TABLE)
                ? error.withAdvice("the row '" + table.versionKey() + "' of " + table.metadataName()
                        + " says that it was created; expected: a metadataTableName of its own for each table")
                : error;
    }

    private void scheduleCleanup() {
        Mono<Long> page = locks.update(statements.deleteExpired);
        ExpiryCleanup work = new ExpiryCleanup(
                recent -> locks.update(statements.claimCleanup, recent),
                page.map(rows -> rows >= StateStatements.PAGE_ROWS));
        cleanup.update(work.schedule(context.name(), cleanupInterval, context.time()));
    }

    @Override
    public Mono<Void> ping() {
        return server.ping();
    }

    @Override
    public String address() {
        return server.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(cleanup::dispose).then(writes.close()).then(server.close());
    }

    @Override
    public Set<StateFeature> features() {
        Set<StateFeature> features =
                EnumSet.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL, StateFeature.KEYS_LIKE);
        if (table.layout() == StateLayout.V1) {
            features.add(StateFeature.QUERY_API);
        }
        return features;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return caller != null ? get(request.key()) : reported(StateError.GET, reads.read(request.key(), this::get));
    }

    private Mono<StoredValue> get(String key) {
        return reported(StateError.GET, select(statements.select, this::value, key))
                .flatMap(rows -> rows.isEmpty() ? Mono.empty() : Mono.just(rows.get(0)));
    }

    private <T> Mono<List<T>> select(String sql, Function<Row, T> read, @Nullable Object... parameters) {
        return caller == null
                ? locks.read(session -> session.query(sql, read, parameters))
                : caller.query(sql, read, parameters);
    }

    private StoredValue value(Row row) {
        return new StoredValue(
                table.layout().decode(row), row.get(2, String.class), row.get(3, Instant.class), Map.of());
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return Flux.fromIterable(requests)
                .map(StoreGet::key)
                // No row has such a key, and it would fail the statement for the others.
                .filter(key -> key.indexOf(0) < 0)
                .distinct()
                .buffer(PAGE_KEYS)
                .concatMap(keys -> page(keys, parallelism), 1);
    }

    private Flux<StoreGetResult> page(List<String> keys, int parallelism) {
        Mono<List<Mono<StoreGetResult>>> rows = select(
                statements.selectAll,
                row -> row.get(0, Object.class) == null ? readAlone(keyOf(row)) : Mono.just(result(row)),
                (Object) keys.toArray(String[]::new));
        return reported(StateError.BULK_GET, rows)
                .flatMapMany(results -> Flux.merge(Flux.fromIterable(results), parallelism));
    }

    private Mono<StoreGetResult> readAlone(String key) {
        return get(key).map(value -> StoreGetResult.found(key, value))
                .onErrorResume(error -> Mono.just(StoreGetResult.failed(key, error)));
    }

    private StoreGetResult result(Row row) {
        try {
            return StoreGetResult.found(keyOf(row), value(row));
        } catch (IllegalArgumentException damaged) {
            return StoreGetResult.failed(keyOf(row), damaged);
        }
    }

    private static String keyOf(Row row) {
        return row.require("key", String.class);
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        return keys(pattern, null)
                .expand(keys -> keys.size() < StateStatements.PAGE_ROWS
                        ? Mono.empty()
                        : keys(pattern, keys.get(keys.size() - 1)))
                .concatMapIterable(keys -> keys, 1);
    }

    private Mono<List<String>> keys(String pattern, @Nullable String after) {
        Mono<List<String>> page = select(statements.keysLike, PostgresStateStore::keyOf, pattern, after);
        return reported(StateError.GET, caller == null ? scans.run(pattern.length(), page) : page);
    }

    /** Dapr's index has the collation of the database, in which keys with the same beginning need not be neighbours. */
    @Override
    public boolean findsKeysQuickly() {
        return false;
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        if (table.layout() != StateLayout.V1) {
            return StateStore.super.query(query);
        }
        return Mono.defer(() -> {
            QueryStatement statement = QueryStatement.of(table, query);
            int limit = query.limit();
            Mono<List<StoreGetResult>> found = search(statement.sortedAsText()).flatMap(page -> TimeOrder.window(
                            query, statement.offset(), page, seconds -> count(statement.count(seconds)))
                    .flatMap(window -> search(statement.sortedByTime(window)))
                    .defaultIfEmpty(page));
            return reported(StateError.QUERY, found)
                    .map(items -> limit > 0 && items.size() > limit
                            ? new StateQueryResult(
                                    items.subList(0, limit), Long.toString(statement.offset() + limit), Map.of())
                            : new StateQueryResult(items, null, Map.of()));
        });
    }

    private Mono<List<StoreGetResult>> search(String sql) {
        return search(sql, this::result, PostgresStateStore::sizeOf);
    }

    private Mono<Long> count(String sql) {
        return search(sql, row -> row.require(0, Long.class), any -> Long.BYTES).map(rows -> rows.get(0));
    }

    private <T> Mono<List<T>> search(String sql, Function<Row, T> read, ToLongFunction<T> size) {
        if (caller != null) {
            return caller.query(sql, read);
        }
        Function<Consumer<T>, Mono<?>> scan = rows -> scanning.transaction(sql.length(), session -> {
            session.scan(sql, row -> {
                T item = read.apply(row);
                rows.accept(item);
                return size.applyAsLong(item);
            });
            return null;
        });
        return scans.run(sql.length(), RowStream.collect(scan, rows -> BulkLimits.collectIfResponse(rows, size)));
    }

    private static long sizeOf(StoreGetResult result) {
        StoredValue stored = result.value();
        return result.key().length() + (stored == null ? 0L : stored.value().bytes().length);
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return reported(StateError.SAVE, write(List.of(request), List.of()));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return reported(StateError.DELETE, write(List.of(request), List.of()));
    }

    @Override
    public Mono<Void> bulk(List<StoreOperation> operations) {
        return Mono.defer(() -> {
            List<Change> all = operations.stream().map(Change::of).toList();
            return writer.writeEach(all).then(Mono.defer(() -> {
                Map<String, Throwable> failures = new LinkedHashMap<>();
                for (Change each : all) {
                    Throwable failure = each.failure;
                    if (failure != null) {
                        StoreOperation operation = each.operations.get(0);
                        ErrorCode code = operation instanceof StoreSet ? StateError.SAVE : StateError.DELETE;
                        failures.put(operation.key(), reported(code, failure));
                    }
                }
                return failures.isEmpty() ? Mono.empty() : Mono.error(new BulkStateException(failures));
            }));
        });
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return transact(operations, List.of());
    }

    @Override
    public boolean checksValues() {
        return true;
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return operations.isEmpty() && expected.isEmpty()
                ? Mono.empty()
                : reported(StateError.TRANSACTION, write(operations, expected));
    }

    private Mono<Void> write(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.defer(() -> {
            Change change = new Change(operations, expected);
            return caller == null ? writes.write(change) : writer.write(change);
        });
    }

    private static <T> Mono<T> reported(ErrorCode code, Mono<T> call) {
        return call.onErrorMap(error -> reported(code, error));
    }

    private static Throwable reported(ErrorCode code, Throwable error) {
        if (error instanceof IllegalArgumentException damagedRow) {
            return new StateStoreException(code, ErrorMessages.of(damagedRow), damagedRow);
        }
        if (!(error instanceof DatabaseException failure)) {
            return error;
        }
        String message = String.valueOf(failure.getMessage());
        if (failure.isBeforeWork() || failure.isCollision()) {
            return StateStoreUnavailableException.withoutEffect(code, message, failure);
        }
        if (failure.isUnavailable()) {
            return new StateStoreUnavailableException(code, message, failure);
        }
        return new StateStoreException(
                code,
                failure.isAboutData()
                        ? message
                                + " (expected: a key of at most 2,600 bytes without U+0000, and in v1 JSON without it)"
                        : message,
                failure);
    }
}
