package dev.inlay.internal.state;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.ComponentError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.ErrorDetail;
import dev.inlay.error.StateError;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.block.ComponentSettings;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The {@link RawStateClient} of one store. Each request is prepared once (key prefix, TTL, encryption, required
 * features) before the resiliency policy applies, so invalid requests fail without retries.
 */
final class StoreClient implements RawStateClient {

    /** The subject of a bulk save that fails as a whole. */
    private static final String NO_KEY = "";

    private static final ComponentClient.Rules<StateStore> RULES = new ComponentClient.Rules<>(
            StateStore.class,
            StateBlock.OBSERVATION,
            ComponentKind.STATE_STORE,
            StoreClient::missing,
            StateExceptions::isRejection);

    private static StateStoreException missing(String name, boolean isConfigured, Throwable cause) {
        StateError code = isConfigured ? StateError.STORE_NOT_FOUND : StateError.STORE_NOT_CONFIGURED;
        return new StateStoreException(code, code.text(name), cause);
    }

    /** The operation, its subject, and the error code and message if it fails. */
    private record Request(String operation, String subject, ErrorCode code, FailureText text) {

        boolean isWrite() {
            return code == StateError.SAVE || code == StateError.DELETE || code == StateError.TRANSACTION;
        }

        StateStoreException failed(Throwable error) {
            return failed(subject, error);
        }

        StateStoreException failed(String what, Throwable error) {
            List<ErrorDetail> details =
                    code == StateError.QUERY ? List.of(new ErrorDetail.Resource("state", subject)) : List.of();
            return StateExceptions.of(code, reason -> text.of(what, reason), error, details);
        }
    }

    /** Creates the message of a failure from the request's subject and the reason. */
    private interface FailureText {
        String of(String subject, String reason);
    }

    /** Validates and prepares a request. The returned call can be retried. */
    private interface Preparation<T> {
        Call<T> prepare(StateStore store, KeyPrefix prefix);
    }

    /**
     * A call that can be retried.
     *
     * @param attempt makes one attempt
     * @param failure converts the failure of the last attempt
     */
    private record Call<T>(Supplier<Mono<T>> attempt, UnaryOperator<Throwable> failure) {

        static <T> Call<T> read(Supplier<Mono<T>> attempt) {
            return new Call<>(attempt, UnaryOperator.identity());
        }

        /** Most writes have no condition, and so need no tracker. */
        static Call<Void> write(StoreOperation operation, Supplier<Mono<Void>> attempt) {
            return ConditionalWriteTracker.hasCondition(operation)
                    ? write(List.of(operation), attempt)
                    : new Call<>(attempt, UnaryOperator.identity());
        }

        static Call<Void> write(List<? extends StoreOperation> operations, Supplier<Mono<Void>> attempt) {
            ConditionalWriteTracker tracker = new ConditionalWriteTracker(operations);
            return new Call<>(() -> tracker.track(attempt.get()), tracker::mapFailure);
        }
    }

    /** The settings in a component's metadata: the key prefix, and encryption and outbox; null if there are none. */
    private record StoreSettings(
            KeyPrefix prefix,
            @Nullable ValueCipher cipher,
            @Nullable StateOutboxSettings outbox) {

        static StoreSettings of(ComponentContext component) {
            return new StoreSettings(
                    KeyPrefix.of(component), ValueCipher.of(component), StateOutboxSettings.of(component));
        }
    }

    private final ComponentClient<StateStore> stores;
    private final Function<String, StoreClient> siblings;
    private final @Nullable StateOutbox outbox;
    private final String name;
    private final ComponentSettings<StoreSettings> settings;

    /** Null unless this client is for one call in them. */
    private final @Nullable OpenTransactions transactions;

    /** @param outbox publishes the events of transactions; null if there is nothing to do it */
    StoreClient(
            ComponentClient<StateStore> stores,
            Function<String, StoreClient> siblings,
            @Nullable StateOutbox outbox,
            String name) {
        this.stores = stores;
        this.siblings = siblings;
        this.outbox = outbox;
        this.name = name;
        this.settings = new ComponentSettings<>(StoreSettings::of);
        this.transactions = null;
    }

    private StoreClient(StoreClient plain, OpenTransactions transactions) {
        this.stores = plain.stores;
        this.siblings = plain.siblings;
        this.outbox = plain.outbox;
        this.name = plain.name;
        this.settings = plain.settings;
        this.transactions = transactions;
    }

    /** This client for one call in the first of the transactions that is in the store's database. */
    RawStateClient in(List<SqlTransaction> open) {
        return new StoreClient(this, new OpenTransactions(open));
    }

    static ComponentClient<StateStore> stores(
            ComponentLookup components, ResiliencyPolicies policies, Telemetry telemetry) {
        return new ComponentClient<>(components, policies, telemetry, RULES);
    }

    @Override
    public StoreClient store(String sibling) {
        return siblings.apply(sibling);
    }

    @Override
    public String storeName() {
        return name;
    }

    @Override
    public Mono<Set<StateFeature>> features() {
        Request request = new Request("features", name, StateError.GET, this::readFailed);
        return Mono.defer(
                () -> stores.find(name).whenReady().onErrorMap(request::failed).map(StateStore::features));
    }

    @Override
    public boolean encrypts() {
        return stores.has(name) && ValueCipher.hasOwnKey(stores.find(name).context());
    }

    @Override
    public Mono<StoredValue> get(StoreGet read) {
        return execute(new Request("get", read.key(), StateError.GET, this::readFailed), (store, prefix) -> {
            StoreGet full = StoreRequests.withPrefix(read, prefix);
            return Call.read(() -> store instanceof EncryptingStateStore
                    ? store.get(full)
                    : store.get(full).map(ValueCipher::requirePlain));
        });
    }

    @Override
    public Mono<List<StoreGetResult>> getAll(List<StoreGet> reads, int parallelism) {
        Request request = new Request(
                "bulk_get", name, StateError.BULK_GET, (store, reason) -> StateError.BULK_GET.text(store, reason));
        return execute(request, (store, prefix) -> {
            List<StoreGet> full = StoreRequests.readsWithPrefix(reads, prefix);
            return Call.read(() -> BulkLimits.collectIfResponse(
                    store.bulkGet(full, parallelism)
                            .map(result -> StoreRequests.withoutPrefix(
                                    store instanceof EncryptingStateStore ? result : ValueCipher.requirePlain(result),
                                    prefix)),
                    StoreClient::sizeOf));
        });
    }

    @Override
    public Mono<Void> set(StoreSet write) {
        return execute(new Request("set", write.key(), StateError.SAVE, this::writeFailed), (store, prefix) -> {
            StoreSet full = StoreRequests.withPrefix(write, prefix);
            return Call.write(full, () -> store.set(full));
        });
    }

    @Override
    public Mono<Void> setAll(List<StoreSet> writes) {
        return bulk(new Request("bulk_set", NO_KEY, StateError.SAVE, this::writeFailed), writes);
    }

    @Override
    public Mono<Void> delete(StoreDelete delete) {
        return execute(new Request("delete", delete.key(), StateError.DELETE, this::deleteFailed), (store, prefix) -> {
            StoreDelete full = StoreRequests.withPrefix(delete, prefix);
            return Call.write(full, () -> store.delete(full));
        });
    }

    @Override
    public Mono<Void> deleteAll(List<StoreDelete> deletes) {
        return bulk(new Request("bulk_delete", keys(deletes), StateError.DELETE, this::deleteFailed), deletes);
    }

    private static String keys(List<?> requests) {
        return requests.size() + " keys";
    }

    private Mono<Void> bulk(Request request, List<? extends StoreOperation> operations) {
        return execute(request, (store, prefix) -> {
            List<StoreOperation> full = StoreRequests.withPrefix(operations, prefix);
            ConditionalWriteTracker tracker = new ConditionalWriteTracker(full);
            BulkWrite write = new BulkWrite(store, full, tracker);
            return new Call<>(full.isEmpty() ? Mono::empty : write::attempt, tracker::mapFailure);
        });
    }

    @Override
    public Mono<Void> transact(List<StoreOperation> operations, Map<String, String> metadata) {
        Request request = new Request(
                "transaction",
                storeLabel(),
                StateError.TRANSACTION,
                (subject, reason) -> StateError.TRANSACTION.text(withSubject(subject, reason)));
        return execute(request, (store, prefix) -> {
            if (!store.features().contains(StateFeature.TRANSACTIONAL)) {
                throw StateStoreException.notTransactional(name);
            }
            List<StoreOperation> full =
                    StoreRequests.withPrefix(StoreRequests.withDefaults(operations, metadata), prefix);
            StateOutboxSettings publishes =
                    settings.of(stores.find(name).context()).outbox();
            return outbox == null || publishes == null
                    ? transaction(store, full)
                    : withEvents(store, full, outbox, publishes);
        });
    }

    private Call<Void> transaction(StateStore store, List<StoreOperation> operations) {
        if (operations.size() > store.maxTransactionSize()) {
            throw StateStoreException.tooManyOperations(name, operations.size(), store.maxTransactionSize());
        }
        return Call.write(operations, () -> operations.isEmpty() ? Mono.empty() : store.transact(operations));
    }

    /** The events are published once before the first attempt. */
    private Call<Void> withEvents(
            StateStore store, List<StoreOperation> operations, StateOutbox publisher, StateOutboxSettings events) {
        OutboxTransaction transaction = OutboxTransaction.of(operations, events, store);
        Call<Void> write = transaction(store, transaction.operations());
        Mono<Void> published = publisher.publish(transaction).cache();
        return new Call<>(() -> published.then(Mono.defer(write.attempt())), error -> {
            Throwable failure = write.failure().apply(error);
            if (StateExceptions.isRejection(failure)) {
                publisher.reject(transaction, events);
            }
            return failure;
        });
    }

    @Override
    public Mono<StateQueryResult> query(StateQuery query) {
        Request request = new Request("query", name, StateError.QUERY, StateError.QUERY::text);
        return execute(request, (store, prefix) -> {
            if (!store.features().contains(StateFeature.QUERY_API)) {
                throw storeFault(StateError.STORE_NOT_QUERYABLE);
            }
            return Call.read(() -> store.query(QueryScope.restrict(query, prefix.addToBeginning("")))
                    .map(result -> StoreRequests.ofApplication(result, prefix))
                    .doOnNext(result -> result.items().stream()
                            .map(StoreGetResult::value)
                            .filter(Objects::nonNull)
                            .forEach(ValueCipher::requirePlain))
                    .delayUntil(result ->
                            BulkLimits.collectIfResponse(Flux.fromIterable(result.items()), StoreClient::sizeOf))
                    .map(result -> StoreRequests.withoutPrefix(result, prefix)));
        });
    }

    private static long sizeOf(StoreGetResult result) {
        StoredValue stored = result.value();
        return result.key().length() + (stored == null ? 0L : stored.value().bytes().length);
    }

    @Override
    public Mono<List<String>> keys(String beginning, int limit) {
        Request request = new Request("keys", beginning, StateError.GET, this::readFailed);
        return execute(request, (store, prefix) -> {
            if (!store.features().contains(StateFeature.KEYS_LIKE)) {
                throw storeFault(StateError.STORE_NOT_QUERYABLE);
            }
            String pattern = StateStore.beginningWith(prefix.addToBeginning(beginning));
            return Call.read(() -> store.keysLike(pattern)
                    .map(prefix::remove)
                    .filter(key -> beginning.contains(KeyPrefix.SEPARATOR) || !key.contains(KeyPrefix.SEPARATOR))
                    .collect(TreeSet<String>::new, (first, key) -> keepFirst(first, key, limit))
                    .map(List::copyOf));
        });
    }

    @Override
    public Flux<String> scanKeys(String beginning) {
        Request request = new Request("keys", beginning, StateError.GET, this::readFailed);
        return call(request, (ready, joined) -> {
                    StateStore store = joined == null ? ready.component() : joined;
                    KeyPrefix prefix = settings.of(ready.context()).prefix();
                    String start = prefix.addToBeginning(beginning);
                    return Mono.just(store.keysLike(StateStore.beginningWith(start))
                            .filter(key -> key.startsWith(start) && prefix.isOfApplication(key))
                            .map(prefix::remove)
                            .onErrorMap(request::failed));
                })
                .flatMapMany(Function.identity());
    }

    /** A store can have more keys than fit into memory. */
    private static void keepFirst(NavigableSet<String> first, String key, int limit) {
        first.add(key);
        if (first.size() > limit) {
            first.pollLast();
        }
    }

    private String readFailed(String key, String reason) {
        return StateError.GET.text(key, name, reason);
    }

    private String writeFailed(String key, String reason) {
        return StateError.SAVE.text(name, key.equals(NO_KEY) ? reason : withSubject("key " + key, reason));
    }

    private String deleteFailed(String key, String reason) {
        return StateError.DELETE.text(key, withSubject(storeLabel(), reason));
    }

    private String storeLabel() {
        return "state store " + name;
    }

    /** Dapr's messages end with the reason. Adds the subject after it, unless the reason contains it. */
    private static String withSubject(String subject, String reason) {
        return reason.contains(subject) || ComponentError.isQuoted(reason) ? reason : reason + " (" + subject + ")";
    }

    /** @param body gets the component, and its form in the caller's transaction, which is null outside of one */
    private <T> Mono<T> call(
            Request request,
            BiFunction<ComponentClient<StateStore>.ReadyComponent, @Nullable StateStore, Mono<T>> body) {
        Mono<T> outside = stores.call(name, request.operation(), request::failed, ready -> body.apply(ready, null));
        if (transactions == null) {
            return outside;
        }
        return Mono.defer(() -> transactions.join(stores.find(name), request.isWrite()))
                .onErrorMap(request::failed)
                .map(joined ->
                        stores.call(name, request.operation(), request::failed, ready -> body.apply(ready, joined)))
                .defaultIfEmpty(outside)
                .flatMap(chosen -> chosen);
    }

    private <T> Mono<T> execute(Request request, Preparation<T> preparation) {
        return call(request, (ready, joined) -> {
            StateStore store = joined == null ? ready.component() : joined;
            StoreSettings current = settings.of(ready.context());
            ValueCipher cipher = current.cipher();
            if (request.code() == StateError.TRANSACTION && current.outbox() != null && joined != null) {
                return Mono.error(request.failed(CallerErrors.cannotJoinTransaction(
                        "a transaction of state",
                        "a store with outboxPublishTopic sends its events before the commit",
                        "remove outboxPublishTopic, and publish with PublishClient",
                        "StateClient.immediately()")));
            }
            Call<T> call;
            try {
                call = preparation.prepare(
                        cipher == null
                                ? store
                                : new EncryptingStateStore(
                                        store, cipher, ready.context().time()),
                        current.prefix());
            } catch (IllegalArgumentException e) {
                return Mono.error(request.failed(e));
            }
            // A failure has aborted the caller's transaction, and a timeout would leave the statement on its
            // connection.
            Mono<T> result = joined == null
                    ? ready.attempt(call.attempt())
                    : call.attempt().get();
            return result.onErrorResume(original -> {
                Throwable error = call.failure().apply(original);
                return Mono.error(
                        error instanceof BulkStateException bulk
                                ? bulkFailure(request, bulk, current.prefix())
                                : request.failed(error));
            });
        });
    }

    private static BulkStateException bulkFailure(Request request, BulkStateException bulk, KeyPrefix prefix) {
        Map<String, Throwable> failures = new LinkedHashMap<>();
        bulk.failures().forEach((full, error) -> {
            String key = prefix.remove(full);
            failures.put(key, request.failed(key, error));
        });
        return new BulkStateException(request.code(), failures);
    }

    private StateStoreException storeFault(ErrorCode code, Object... arguments) {
        return new StateStoreException(
                code, code.text(arguments), null, List.of(new ErrorDetail.Resource("state", name)));
    }
}
