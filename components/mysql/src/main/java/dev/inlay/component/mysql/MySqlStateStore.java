package dev.inlay.component.mysql;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorMessages;
import dev.inlay.error.StateError;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.sql.BlockingMigrator;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.sql.Work;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.internal.IndexedStore;
import dev.inlay.state.internal.SqlWorkflowIndex;
import dev.inlay.state.internal.WorkflowIndex;
import dev.inlay.state.internal.WorkflowTables;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores state in MySQL or MariaDB, in the same table as Dapr. */
final class MySqlStateStore implements StateStore, IndexedStore {

    private static final Logger LOG = LoggerFactory.getLogger(MySqlStateStore.class);

    private static final int PAGE_KEYS = 256;

    private final ComponentContext context;
    private final Database database;
    private final StateSchema schema;
    private final Duration cleanupInterval;
    private final Disposable.Swap cleanup = Disposables.swap();

    private volatile @Nullable StateTable table;

    /** @param cleanupInterval how often expired rows are deleted; zero or less for never */
    MySqlStateStore(ComponentContext context, Database database, StateSchema schema, Duration cleanupInterval) {
        this.context = context;
        this.database = database;
        this.schema = schema;
        this.cleanupInterval = cleanupInterval;
    }

    @Override
    public Mono<Void> init() {
        return database.run(0, schema::prepare)
                .onErrorMap(NewerFormatException.class, newer -> new InvalidComponentException(ErrorMessages.of(newer)))
                .doOnNext(this::start)
                .then();
    }

    private void start(StateSchema.Columns columns) {
        if (!columns.isExact()) {
            LOG.warn(
                    "State store {}: the table {} cannot keep all keys apart, such as those that differ only in case, so a write of"
                            + " the second one fails (cure: {})",
                    context.name(),
                    schema.table(),
                    columns.exactKeys());
        }
        StateTable prepared = new StateTable(schema, columns);
        table = prepared;
        ExpiryCleanup work = new ExpiryCleanup(
                recent -> database.run(0, session -> prepared.claimCleanup(session, recent)),
                database.run(0, prepared::deleteExpired));
        cleanup.update(work.schedule(context.name(), cleanupInterval, context.time()));
    }

    @Override
    public Mono<WorkflowIndex> workflowIndex(String app) {
        WorkflowTables tables = new WorkflowTables(schema.table(), WorkflowTables.Dialect.MYSQL);
        Mono<Boolean> migration = database.run(0, session -> {
            new BlockingMigrator(session.connection(), StateSchema.DIALECT, tables.format()).migrate();
            return true;
        });
        // There is no lock, so another instance may have recorded the version first.
        Mono<Boolean> migrated = migration.onErrorResume(
                error -> error instanceof MySqlException known && known.isDuplicateKey(), error -> migration);
        return new SqlWorkflowIndex(
                        tables,
                        app,
                        new SqlWorkflowIndex.Pooled(database, database),
                        error -> error instanceof MySqlException known && known.lacksTableOrRight())
                .after(migrated);
    }

    private StateTable table() {
        return Objects.requireNonNull(table, "the state store is not initialized");
    }

    @Override
    public Mono<Void> ping() {
        return database.read(session -> {
                    MySqlConnector.checkWritable(session);
                    return true;
                })
                .then();
    }

    @Override
    public String address() {
        return database.address();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(cleanup::dispose).then(database.pool().close());
    }

    @Override
    public Set<StateFeature> features() {
        return Set.of(StateFeature.ETAG, StateFeature.TRANSACTIONAL, StateFeature.TTL, StateFeature.KEYS_LIKE);
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        String key = request.key();
        return reported(StateError.GET, database.read(key.length(), session -> table().select(session, key)))
                .flatMap(rows ->
                        rows.isEmpty() ? Mono.empty() : Mono.just(rows.get(0).stored()));
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return Flux.fromIterable(requests)
                .map(StoreGet::key)
                .filter(key -> table().canHold(key))
                .distinct()
                .buffer(PAGE_KEYS)
                .concatMap(keys -> page(keys, parallelism), 1);
    }

    private Flux<StoreGetResult> page(List<String> keys, int parallelism) {
        long bytes = keys.stream().mapToLong(String::length).sum();
        return reported(StateError.BULK_GET, database.read(bytes, session -> table().selectAll(session, keys)))
                .flatMapMany(rows -> rows.isPresent()
                        ? Flux.fromIterable(rows.get()).flatMap(this::result, parallelism)
                        : Flux.fromIterable(keys).flatMap(key -> result(key, get(new StoreGet(key))), parallelism));
    }

    private Mono<StoreGetResult> result(StateTable.Entry entry) {
        return result(
                entry.key(),
                entry.column() == null ? get(new StoreGet(entry.key())) : Mono.fromCallable(entry::stored));
    }

    private static Mono<StoreGetResult> result(String key, Mono<StoredValue> read) {
        return read.map(value -> StoreGetResult.found(key, value))
                .onErrorResume(error -> Mono.just(StoreGetResult.failed(key, error)));
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        return keys(pattern, null)
                .expand(keys ->
                        keys.size() < StateTable.PAGE_ROWS ? Mono.empty() : keys(pattern, keys.get(keys.size() - 1)))
                .concatMapIterable(keys -> keys, 1);
    }

    @Override
    public boolean findsKeysQuickly() {
        return table().findsKeysQuickly();
    }

    private Mono<List<String>> keys(String pattern, @Nullable String after) {
        return reported(
                StateError.GET, database.read(pattern.length(), session -> table().keysLike(session, pattern, after)));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return write(StateError.SAVE, List.of(request), List.of());
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return write(StateError.DELETE, List.of(request), List.of());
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
        // Transactions that lock keys in the same order rarely deadlock. The operations of one key keep their order.
        List<StoreOperation> sorted = operations.stream()
                .sorted(Comparator.comparing(StoreOperation::key))
                .toList();
        return write(StateError.TRANSACTION, sorted, expected);
    }

    private Mono<Void> write(ErrorCode code, List<StoreOperation> operations, List<ExpectedValue> expected) {
        Work<Boolean> work = session -> {
            for (ExpectedValue each : expected) {
                table().require(session, each);
            }
            for (StoreOperation each : operations) {
                table().apply(session, each);
            }
            return true;
        };
        long bytes = operations.stream().mapToLong(MySqlStateStore::sizeOf).sum();
        boolean isOneStatement = expected.isEmpty() && operations.size() < 2;
        return reported(code, isOneStatement ? database.run(bytes, work) : database.transaction(bytes, work))
                .then();
    }

    private static long sizeOf(StoreOperation operation) {
        return operation.key().length()
                + (operation instanceof StoreSet set ? set.value().bytes().length : 0L);
    }

    private static <T> Mono<T> reported(ErrorCode code, Mono<T> call) {
        Mono<T> queued = call.onErrorMap(
                RejectedExecutionException.class,
                refusal -> StateStoreUnavailableException.withoutEffect(code, ErrorMessages.of(refusal), refusal));
        return queued.onErrorMap(MySqlException.class, failure -> {
            String message = String.valueOf(failure.getMessage());
            if (failure.isWithoutEffect()) {
                return StateStoreUnavailableException.withoutEffect(code, message, failure);
            }
            return failure.isRetryable()
                    ? new StateStoreUnavailableException(code, message, failure)
                    : new StateStoreException(code, message, failure);
        });
    }
}
