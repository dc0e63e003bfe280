package dev.inlay.component.postgres;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.postgres.StateWriter.Pending;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.sql.ExpiryCleanup;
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
import io.r2dbc.spi.Readable;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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

    private final ComponentContext context;
    private final Database database;
    private final StateTable table;
    private final String user;
    private final Duration cleanupInterval;
    private final StateStatements statements;
    private final StateConnection connection;
    private final StateWriter writer;
    private final WriteBatcher batcher;
    private final TableIdentity identity;
    private final ReadBatcher reads;
    private final Disposable.Swap cleanup = Disposables.swap();

    /** @param cleanupInterval how often expired rows are deleted; zero or less for never */
    PostgresStateStore(
            ComponentContext context, Database database, StateTable table, String user, Duration cleanupInterval) {
        this.context = context;
        this.database = database;
        this.table = table;
        this.user = user;
        this.cleanupInterval = cleanupInterval;
        this.statements = new StateStatements(table);
        this.reads = new ReadBatcher(database, statements, this::value);
        this.connection = new StateConnection.Pooled(database);
        this.writer = new StateWriter(connection, table.layout(), statements);
        this.batcher = new WriteBatcher(database, writer);
        this.identity = new TableIdentity(connection, table);
    }

    /** The same store for one call on another connection. It is neither initialized nor closed. */
    private PostgresStateStore(PostgresStateStore store, StateConnection connection) {
        this.context = store.context;
        this.database = store.database;
        this.table = store.table;
        this.user = store.user;
        this.cleanupInterval = store.cleanupInterval;
        this.statements = store.statements;
        this.reads = store.reads;
        this.connection = connection;
        this.writer = new StateWriter(connection, table.layout(), statements);
        this.batcher = store.batcher;
        this.identity = store.identity;
    }

    @Override
    public Mono<StateStore> join(SqlTransaction transaction) {
        return identity.isReachedBy(transaction)
                .filter(isReached -> isReached)
                .map(isReached -> new PostgresStateStore(this, new CallerConnection(transaction)));
    }

    @Override
    public Mono<Void> init() {
        return MigrationSession.migrate(database, table.format(), table.lockAgainstDapr(), table.grantTo(user))
                .then(database.execute(statements.select, statement -> statement.bind(0, "")))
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
        Mono<Long> page = database.update(statements.deleteExpired, statement -> statement);
        ExpiryCleanup work = new ExpiryCleanup(
                recent -> database.update(statements.claimCleanup, statement -> statement.bind(0, recent)),
                page.map(rows -> rows >= StateStatements.PAGE_ROWS));
        cleanup.update(work.schedule(context.name(), cleanupInterval, context.time()));
    }

    @Override
    public Mono<Void> ping() {
        return database.ping();
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(cleanup::dispose).then(batcher.close()).then(database.close());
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
        return connection.isInTransaction()
                ? get(request.key())
                : reported(StateError.GET, reads.read(request.key(), this::get));
    }

    private Mono<StoredValue> get(String key) {
        return reported(StateError.GET, connection.query(statements.select, this::value, key))
                .flatMap(rows -> rows.isEmpty() ? Mono.empty() : Mono.just(rows.get(0)));
    }

    private StoredValue value(Readable row) {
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
        Mono<List<Mono<StoreGetResult>>> rows = connection.query(
                statements.selectAll,
                row -> row.get(0) == null ? readAlone(keyOf(row)) : Mono.just(result(row)),
                (Object) keys.toArray(String[]::new));
        return reported(StateError.BULK_GET, rows)
                .flatMapMany(results -> Flux.merge(Flux.fromIterable(results), parallelism));
    }

    private Mono<StoreGetResult> readAlone(String key) {
        return get(key).map(value -> StoreGetResult.found(key, value))
                .onErrorResume(error -> Mono.just(StoreGetResult.failed(key, error)));
    }

    private StoreGetResult result(Readable row) {
        try {
            return StoreGetResult.found(keyOf(row), value(row));
        } catch (IllegalArgumentException damaged) {
            return StoreGetResult.failed(keyOf(row), damaged);
        }
    }

    private static String keyOf(Readable row) {
        return Objects.requireNonNull(row.get("key", String.class));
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
        return reported(
                StateError.GET, connection.query(statements.keysLike, PostgresStateStore::keyOf, pattern, after));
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
        return search(sql, row -> Objects.requireNonNull(row.get(0, Long.class)), any -> Long.BYTES)
                .map(rows -> rows.get(0));
    }

    private <T> Mono<List<T>> search(String sql, Function<Readable, T> read, ToLongFunction<T> size) {
        if (connection.isInTransaction()) {
            return connection.query(sql, read);
        }
        return database.inConnection(own -> BulkLimits.collectIfResponse(
                Flux.from(own.createStatement("set local enable_seqscan = on; " + sql)
                                .execute())
                        .concatMap(each -> each.map(read)),
                size));
    }

    private static long sizeOf(StoreGetResult result) {
        StoredValue stored = result.value();
        return result.key().length() + (stored == null ? 0L : stored.value().bytes().length);
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return reported(StateError.SAVE, write(request));
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return reported(StateError.DELETE, write(request));
    }

    @Override
    public Mono<Void> bulk(List<StoreOperation> operations) {
        return Mono.defer(() -> {
            List<Pending> all = operations.stream().map(Pending::new).toList();
            return writer.writeEach(all).then(Mono.defer(() -> {
                Map<String, Throwable> failures = new LinkedHashMap<>();
                for (Pending each : all) {
                    Throwable failure = each.failure;
                    if (failure != null) {
                        ErrorCode code = each.operation instanceof StoreSet ? StateError.SAVE : StateError.DELETE;
                        failures.put(each.operation.key(), reported(code, failure));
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
        if (expected.isEmpty() && operations.size() < 2) {
            return operations.isEmpty() ? Mono.empty() : reported(StateError.TRANSACTION, write(operations.get(0)));
        }
        return reported(StateError.TRANSACTION, writer.transact(operations, expected));
    }

    private Mono<Void> write(StoreOperation operation) {
        return connection.isInTransaction() ? Mono.defer(() -> writer.write(operation)) : batcher.write(operation);
    }

    private static <T> Mono<T> reported(ErrorCode code, Mono<T> call) {
        return call.onErrorMap(error -> reported(code, error));
    }

    private static Throwable reported(ErrorCode code, Throwable error) {
        if (!(error instanceof DatabaseException failure)) {
            return error;
        }
        if (failure.getCause() instanceof MemoryLimitException tooLarge) {
            return tooLarge;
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
