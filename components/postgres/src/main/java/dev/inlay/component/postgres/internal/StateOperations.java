package dev.inlay.component.postgres.internal;

import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.state.TimeOrder;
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
import java.time.Instant;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The operations of a state store on its table. A subclass says on which connections they run. */
abstract class StateOperations implements StateStore {

    private static final int PAGE_KEYS = 256;

    /** These two change only while the store is initialized, which shows what the tables are called. */
    volatile StateTable table;

    volatile StateStatements statements;

    StateOperations(StateTable table, StateStatements statements) {
        this.table = table;
        this.statements = statements;
    }

    /** Reads rows that are found by their keys. */
    abstract <T> Mono<List<T>> select(String sql, Function<Row, T> read, @Nullable Object... parameters);

    /** Reads a page of keys, which can be slow. */
    abstract Mono<List<String>> selectKeys(String pattern, @Nullable String after);

    /** Executes a query, which can be slow and have any number of rows. */
    abstract <T> Mono<List<T>> search(String sql, Function<Row, T> read, ToLongFunction<T> size);

    abstract Mono<Void> write(Change change);

    /** See {@link StateWriter#writeEach}. */
    abstract Mono<Void> writeEach(List<Change> changes);

    @Override
    public Set<StateFeature> features() {
        Set<StateFeature> features =
                EnumSet.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL, StateFeature.KEYS_LIKE);
        if (table.layout() == ValueLayout.V1) {
            features.add(StateFeature.QUERY_API);
        }
        return features;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return get(request.key());
    }

    /** Reads a key with a statement of its own. */
    final Mono<StoredValue> get(String key) {
        return reported(StateError.GET, select(statements.select, this::value, key))
                .flatMap(rows -> rows.isEmpty() ? Mono.empty() : Mono.just(rows.get(0)));
    }

    final StoredValue value(Row row) {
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
        } catch (StateStoreException damaged) {
            return StoreGetResult.failed(keyOf(row), damaged);
        }
    }

    static String keyOf(Row row) {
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
        return reported(StateError.GET, selectKeys(pattern, after));
    }

    /** Dapr's index has the collation of the database, in which keys with the same beginning need not be neighbours. */
    @Override
    public boolean findsKeysQuickly() {
        return false;
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        if (table.layout() != ValueLayout.V1) {
            return StateStore.super.query(query);
        }
        return Mono.defer(() -> {
            QueryStatement statement = QueryStatement.of(table, query);
            int limit = query.limit();
            Mono<List<StoreGetResult>> found = search(statement.sortedAsText())
                    .flatMap(page -> TimeOrder.window(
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
        return search(sql, this::result, StateOperations::sizeOf);
    }

    private Mono<Long> count(String sql) {
        return search(sql, row -> row.require(0, Long.class), any -> Long.BYTES).map(rows -> rows.get(0));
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
            return writeEach(all).then(Mono.defer(() -> {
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
        return Mono.defer(() -> write(new Change(operations, expected)));
    }

    static <T> Mono<T> reported(ErrorCode code, Mono<T> call) {
        return call.onErrorMap(error -> reported(code, error));
    }

    private static Throwable reported(ErrorCode code, Throwable error) {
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
                code, failure.isAboutData() ? message + " (expected: " + expectation(failure) + ")" : message, failure);
    }

    private static String expectation(DatabaseException refusal) {
        return refusal.isInvalidText()
                ? "in v1, JSON without half of a surrogate pair, as of an emoji that was cut; v2 accepts any value"
                : "a key of at most 2,600 bytes without U+0000, and in v1 JSON without it";
    }
}
