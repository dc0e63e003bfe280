package dev.inlay.component.mongodb.internal;

import static dev.inlay.component.mongodb.internal.MongoDocuments.ID;
import static dev.inlay.component.mongodb.internal.StateFilters.alive;

import com.mongodb.WriteConcern;
import com.mongodb.client.model.CountOptions;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.IndexOptions;
import com.mongodb.client.model.Indexes;
import com.mongodb.client.model.Projections;
import com.mongodb.client.model.Sorts;
import com.mongodb.client.result.DeleteResult;
import com.mongodb.reactivestreams.client.FindPublisher;
import com.mongodb.reactivestreams.client.MongoCollection;
import dev.inlay.component.ComponentContext;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.StateError;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.state.IndexedStore;
import dev.inlay.internal.state.TimeOrder;
import dev.inlay.internal.state.WorkflowIndex;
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
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.RawBsonDocument;
import org.bson.conversions.Bson;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores state in MongoDB, in the same documents as Dapr. */
final class MongoStateStore implements StateStore, IndexedStore {

    private static final Logger LOG = LoggerFactory.getLogger(MongoStateStore.class);

    private static final int PAGE_KEYS = 1_000;

    /** The memory of an operation, beside its key and value. */
    private static final long OPERATION_SIZE = 1 << 10;

    private final String name;
    private final MongoMetadata metadata;
    private final MongoConnection connection;

    /** Transactions of this process that would abort each other wait instead. It only saves work: the server decides. */
    private final TasksByKey turns = new TasksByKey();

    private volatile boolean hasTransactions;

    MongoStateStore(ComponentContext context, MongoMetadata metadata) {
        this.name = context.name();
        this.metadata = metadata;
        this.connection = new MongoConnection(metadata, context.time());
    }

    @Override
    public Mono<Void> init() {
        return connection
                .open()
                .then(primary())
                .doOnNext(this::noteTopology)
                .then(connection.call(
                        StateError.SAVE,
                        0,
                        collection -> collection.createIndex(
                                Indexes.ascending(MongoDocuments.EXPIRY),
                                new IndexOptions().expireAfter(0L, TimeUnit.SECONDS))))
                .onErrorMap(connection.failures()::atStart)
                .then();
    }

    @Override
    public Mono<WorkflowIndex> workflowIndex(String app) {
        return new MongoWorkflowIndex(connection, metadata, app).open();
    }

    private void noteTopology(BsonDocument hello) {
        hasTransactions = hello.containsKey("setName") || new BsonString("isdbgrid").equals(hello.get("msg"));
        if (!hasTransactions) {
            LOG.info(
                    "State store {}: {} is no replica set, so it has no transactions and cannot keep the state of actors",
                    name,
                    connection.failures().server());
        }
    }

    private Mono<BsonDocument> primary() {
        return connection
                .hello(StateError.GET)
                .filter(hello -> BsonBoolean.TRUE.equals(hello.get("isWritablePrimary")))
                .switchIfEmpty(Mono.error(() -> StateStoreUnavailableException.withoutEffect(
                        StateError.GET,
                        connection.failures().server()
                                + " is read-only (expected: the primary, or members of a replica set without"
                                + " directConnection)",
                        null)));
    }

    @Override
    public Mono<Void> ping() {
        return primary().then();
    }

    @Override
    public String address() {
        return metadata.url().toString();
    }

    @Override
    public Mono<Void> close() {
        return connection.close();
    }

    @Override
    public Set<StateFeature> features() {
        Set<StateFeature> features = EnumSet.of(
                StateFeature.ETAG,
                StateFeature.TTL,
                StateFeature.DELETE_WITH_PREFIX,
                StateFeature.KEYS_LIKE,
                StateFeature.QUERY_API);
        if (hasTransactions) {
            features.add(StateFeature.TRANSACTIONAL);
        }
        return features;
    }

    @Override
    public Mono<StoredValue> get(StoreGet request) {
        return connection.call(
                StateError.GET,
                OPERATION_SIZE,
                collection -> Mono.from(collection
                                .find(alive(StateFilters.key(request.key())))
                                .first())
                        .map(MongoDocuments::read));
    }

    @Override
    public Flux<StoreGetResult> bulkGet(List<StoreGet> requests, int parallelism) {
        return Flux.fromIterable(requests)
                .map(StoreGet::key)
                .distinct()
                .buffer(PAGE_KEYS)
                .concatMap(keys -> connection.call(
                        StateError.BULK_GET,
                        OPERATION_SIZE,
                        collection -> results(find(collection, alive(Filters.in(ID, keys))))))
                .concatMapIterable(results -> results, 1);
    }

    /** The server stops searching when the caller has stopped waiting. */
    private FindPublisher<RawBsonDocument> find(MongoCollection<RawBsonDocument> collection, Bson filter) {
        return collection.find(filter).maxTime(metadata.timeout().toMillis(), TimeUnit.MILLISECONDS);
    }

    private Mono<Long> count(MongoCollection<RawBsonDocument> collection, Bson filter) {
        return Mono.from(collection.countDocuments(
                filter, new CountOptions().maxTime(metadata.timeout().toMillis(), TimeUnit.MILLISECONDS)));
    }

    private static Mono<List<StoreGetResult>> results(Publisher<RawBsonDocument> documents) {
        return BulkLimits.collectIfResponse(Flux.from(documents).map(MongoStateStore::result), result -> {
            StoredValue stored = result.value();
            return result.key().length() + (stored == null ? 0L : stored.value().bytes().length);
        });
    }

    private static StoreGetResult result(RawBsonDocument document) {
        String key = MongoDocuments.key(document);
        try {
            return StoreGetResult.found(key, MongoDocuments.read(document));
        } catch (StateStoreException damaged) {
            return StoreGetResult.failed(key, damaged);
        }
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        int limit = query.limit();
        return connection.call(StateError.QUERY, OPERATION_SIZE, collection -> {
            MongoQuery search = MongoQuery.of(query);
            // One more shows whether there is another page.
            int fetched = limit > 0 && limit < Integer.MAX_VALUE ? limit + 1 : 0;
            return results(find(collection, search.filter())
                            .sort(search.sort())
                            .skip(search.offset())
                            .limit(fetched))
                    .flatMap(page -> TimeOrder.window(
                                    query, search.offset(), page, seconds -> count(collection, search.within(seconds)))
                            .flatMap(window -> results(collection
                                    .aggregate(search.sortedByTime(window, fetched))
                                    .allowDiskUse(true)
                                    .maxTime(metadata.timeout().toMillis(), TimeUnit.MILLISECONDS)))
                            .defaultIfEmpty(page))
                    .map(items -> limit > 0 && items.size() > limit
                            ? new StateQueryResult(
                                    items.subList(0, limit), Long.toString((long) search.offset() + limit), Map.of())
                            : new StateQueryResult(items, null, Map.of()));
        });
    }

    @Override
    public Flux<String> keysLike(String pattern) {
        Bson like = StateFilters.like(pattern);
        return keys(like)
                .expand(keys -> keys.size() < PAGE_KEYS
                        ? Mono.empty()
                        : keys(Filters.and(like, Filters.gt(ID, keys.get(keys.size() - 1)))))
                .concatMapIterable(keys -> keys, 1);
    }

    private Mono<List<String>> keys(Bson filter) {
        return connection.call(
                StateError.GET,
                OPERATION_SIZE,
                collection -> Flux.from(find(collection, alive(filter))
                                .projection(Projections.include(ID))
                                .sort(Sorts.ascending(ID))
                                .limit(PAGE_KEYS))
                        .map(MongoDocuments::key)
                        .collectList());
    }

    @Override
    public Mono<Long> deleteWithPrefix(String prefix) {
        return connection.call(
                StateError.DELETE,
                OPERATION_SIZE,
                collection -> Mono.from(collection.deleteMany(alive(StateFilters.directlyBelow(prefix))))
                        .map(DeleteResult::getDeletedCount));
    }

    @Override
    public Mono<Void> set(StoreSet request) {
        return write(StateError.SAVE, request);
    }

    @Override
    public Mono<Void> delete(StoreDelete request) {
        return write(StateError.DELETE, request);
    }

    private Mono<Void> write(ErrorCode code, StoreOperation operation) {
        return connection.call(code, sizeOf(operation), collection -> write(collection, operation));
    }

    private static Mono<Void> write(MongoCollection<RawBsonDocument> collection, StoreOperation operation) {
        StateWrite write = StateWrite.of(operation);
        return Mono.from(collection.bulkWrite(List.of(write.model())))
                .doOnNext(write::check)
                .then();
    }

    private static long sizeOf(StoreOperation operation) {
        return OPERATION_SIZE
                + operation.key().length()
                + (operation instanceof StoreSet set ? set.value().bytes().length : 0);
    }

    @Override
    public boolean checksValues() {
        return hasTransactions;
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations) {
        return transact(operations, List.of());
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        if (!hasTransactions) {
            return Mono.error(new StateStoreException(
                    StateError.TRANSACTION,
                    "using transactions with MongoDB requires connecting to a replica set, and "
                            + connection.failures().server()
                            + " is a standalone server (cure: start it with --replSet)",
                    null));
        }
        if (operations.isEmpty() && expected.isEmpty()) {
            return Mono.empty();
        }
        String firstKey =
                expected.isEmpty() ? operations.get(0).key() : expected.get(0).key();
        WriteConcern majority = metadata.durable(WriteConcern.MAJORITY);
        return connection.call(
                StateError.TRANSACTION,
                operations.stream().mapToLong(MongoStateStore::sizeOf).sum(),
                collection -> operations.size() == 1 && expected.isEmpty()
                        ? write(collection.withWriteConcern(majority), operations.get(0))
                        : turns.run(
                                firstKey,
                                new StateTransaction(connection, collection, majority, operations, expected)
                                        .execute()));
    }
}
