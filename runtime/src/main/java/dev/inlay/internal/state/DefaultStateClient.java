package dev.inlay.internal.state;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.TypeRef;
import dev.inlay.error.InlayException;
import dev.inlay.error.StateError;
import dev.inlay.internal.contract.StateValues;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.BulkStateException;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateEntry;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateOperation;
import dev.inlay.state.StateOptions;
import dev.inlay.state.StatePage;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Converts between the types of the application and the bytes of a {@link RawStateClient}. */
final class DefaultStateClient implements StateClient {

    /** Dapr's default for concurrent reads in a bulk request. */
    private static final int BULK_PARALLELISM = 100;

    private final RawStateClient raw;
    private final StateValues values;

    DefaultStateClient(RawStateClient raw, StateValues values) {
        this.raw = raw;
        this.values = values;
    }

    @Override
    public StateClient store(String name) {
        return new DefaultStateClient(raw.store(name), values);
    }

    @Override
    public StateClient immediately() {
        return new DefaultStateClient(raw.immediately(), values);
    }

    @Override
    public String storeName() {
        return raw.storeName();
    }

    @Override
    public BlockingStateClient blocking() {
        return new DefaultBlockingStateClient(this);
    }

    @Override
    public Mono<Set<StateFeature>> features() {
        return raw.features().onErrorMap(error -> explain("read the features of", storeSubject(), error));
    }

    @Override
    public <T> Mono<T> get(String key, TypeRef<T> type) {
        return raw.get(new StoreGet(key))
                .mapNotNull(stored -> decode(key, stored, type))
                .onErrorMap(error -> ofKey("read", key, error));
    }

    @Override
    public <T> Mono<StateEntry<T>> entry(String key, TypeRef<T> type, StateOptions options) {
        return raw.get(new StoreGet(key, options.consistency(), options.metadata()))
                .map(stored -> entry(key, stored, type))
                .onErrorMap(error -> ofKey("read", key, error));
    }

    @Override
    public <T> Flux<StateEntry<T>> getAll(Collection<String> keys, TypeRef<T> type) {
        return Mono.fromSupplier(() -> toStoreGets(keys))
                .flatMap(reads -> raw.getAll(reads, BULK_PARALLELISM))
                .flatMapMany(results -> entriesThenFailures(results, type))
                .onErrorMap(error -> ofKeys("read", error));
    }

    private static List<StoreGet> toStoreGets(Collection<String> keys) {
        List<StoreGet> reads = new ArrayList<>(keys.size());
        for (String key : new LinkedHashSet<>(keys)) {
            reads.add(new StoreGet(key));
        }
        return reads;
    }

    private <T> Flux<StateEntry<T>> entriesThenFailures(List<StoreGetResult> results, TypeRef<T> type) {
        Map<String, Throwable> failures = new LinkedHashMap<>();
        List<StateEntry<T>> found = new ArrayList<>(results.size());
        for (StoreGetResult result : results) {
            try {
                found.add(entry(result, type));
            } catch (StateStoreException | CodecException e) {
                failures.put(result.key(), e);
            }
        }
        Flux<StateEntry<T>> entries = Flux.fromIterable(found);
        return failures.isEmpty()
                ? entries
                : entries.concatWith(Flux.error(new BulkStateException(StateError.BULK_GET, failures)));
    }

    private <T> StateEntry<T> entry(StoreGetResult result, TypeRef<T> type) {
        Throwable error = result.error();
        if (error != null) {
            throw StateExceptions.of(
                    StateError.GET, reason -> StateError.GET.text(result.key(), raw.storeName(), reason), error);
        }
        return entry(result.key(), Objects.requireNonNull(result.value(), "neither value nor error"), type);
    }

    @Override
    public Mono<Void> save(String key, Object value, StateOptions options) {
        return Mono.defer(() -> values.mayReplaceSkippedFields(value)
                        ? raw.readThenWrite(
                                client -> keepingSkippedFields(client, toStoreSet(key, value, options), value)
                                        .flatMap(client::set))
                        : raw.set(toStoreSet(key, value, options)))
                .onErrorResume(error -> Mono.error(ofKey("save", key, error)));
    }

    @Override
    public Mono<Void> saveAll(Map<String, ?> all) {
        return Mono.defer(() -> {
                    List<StoreSet> writes = new ArrayList<>(all.size());
                    all.forEach((key, value) -> writes.add(toStoreSet(key, value, StateOptions.DEFAULT)));
                    return all.values().stream().noneMatch(values::mayReplaceSkippedFields)
                            ? raw.setAll(writes)
                            : raw.readThenWrite(client -> Flux.fromIterable(writes)
                                    .concatMap(write -> keepingSkippedFields(client, write, all.get(write.key())))
                                    .collectList()
                                    .flatMap(client::setAll));
                })
                .onErrorMap(error -> ofKeys("save", error));
    }

    @Override
    public Mono<Void> delete(String key, StateOptions options) {
        return raw.delete(toStoreDelete(key, options)).onErrorMap(error -> ofKey("delete", key, error));
    }

    @Override
    public Mono<Void> deleteAll(Collection<String> keys) {
        return Mono.defer(
                        () -> raw.deleteAll(keys.stream().map(StoreDelete::new).toList()))
                .onErrorMap(error -> ofKeys("delete", error));
    }

    @Override
    public Mono<Void> transaction(List<StateOperation> operations, Map<String, String> metadata) {
        return Mono.defer(() -> {
                    List<StoreOperation> steps = new ArrayList<>(operations.size());
                    for (StateOperation operation : operations) {
                        steps.add(toStoreOperation(operation));
                    }
                    return operations.stream()
                                    .map(DefaultStateClient::valueOf)
                                    .noneMatch(values::mayReplaceSkippedFields)
                            ? raw.transact(steps, metadata)
                            : raw.readThenWrite(client -> Flux.range(0, steps.size())
                                    .<StoreOperation>concatMap(i -> steps.get(i) instanceof StoreSet write
                                            ? keepingSkippedFields(client, write, valueOf(operations.get(i)))
                                            : Mono.just(steps.get(i)))
                                    .collectList()
                                    .flatMap(complete -> client.transact(complete, metadata)));
                })
                .onErrorMap(error -> explain("execute a transaction in", storeSubject(), error));
    }

    private static @Nullable Object valueOf(StateOperation operation) {
        return operation instanceof StateOperation.Upsert upsert ? upsert.value() : null;
    }

    /** An old replica must not erase the fields that a new one has written. */
    private Mono<StoreSet> keepingSkippedFields(RawStateClient client, StoreSet write, @Nullable Object value) {
        if (value == null || !values.mayReplaceSkippedFields(value)) {
            return Mono.just(write);
        }
        return client.get(new StoreGet(write.key(), Consistency.STRONG, write.metadata()))
                .map(former -> write.withValue(StateValue.json(values.withSkippedFields(
                        value, write.value().bytes(), former.value().bytes()))))
                .defaultIfEmpty(write);
    }

    private StoreOperation toStoreOperation(StateOperation operation) {
        if (operation instanceof StateOperation.Upsert upsert) {
            return toStoreSet(upsert.key(), upsert.value(), upsert.options());
        }
        return toStoreDelete(operation.key(), ((StateOperation.Delete) operation).options());
    }

    @Override
    public <T> Mono<StatePage<T>> query(StateQuery query, TypeRef<T> type) {
        return raw.query(query)
                .map(result -> {
                    List<StateEntry<T>> entries = new ArrayList<>(result.items().size());
                    for (StoreGetResult item : result.items()) {
                        entries.add(entry(item, type));
                    }
                    return new StatePage<>(entries, result.token());
                })
                .onErrorMap(error -> explain("query", storeSubject(), error));
    }

    private Throwable ofKey(String verb, String key, Throwable error) {
        String attempt = verb + " the key '" + key + "' " + preposition(verb);
        return explain(attempt, verb.equals("save") ? "key " + key : storeSubject(), error);
    }

    private Throwable ofKeys(String verb, Throwable error) {
        if (!(error instanceof BulkStateException bulk)) {
            return explain(verb + " several keys " + preposition(verb), storeSubject(), error);
        }
        return bulk.mapFailures((key, failure) -> ofKey(verb, key, failure));
    }

    private static String preposition(String verb) {
        return verb.equals("save") ? "in" : "from";
    }

    private String storeSubject() {
        return "state store " + raw.storeName();
    }

    /** @param subject what {@link StoreClient} has added to Dapr's text */
    private Throwable explain(String attempt, String subject, Throwable error) {
        return error instanceof InlayException known
                ? CallerErrors.explain(known, attempt + " the state store '" + raw.storeName() + "'", subject)
                : error;
    }

    private StoreSet toStoreSet(String key, @Nullable Object value, StateOptions options) {
        return new StoreSet(
                key,
                encode(key, value),
                options.etag(),
                options.concurrency(),
                options.consistency(),
                options.ttl(),
                options.metadata());
    }

    private static StoreDelete toStoreDelete(String key, StateOptions options) {
        return new StoreDelete(key, options.etag(), options.concurrency(), options.consistency(), options.metadata());
    }

    private StateValue encode(String key, @Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return StateValue.raw(bytes);
        }
        if (value instanceof StateValue ready) {
            return ready;
        }
        try {
            return StateValue.json(values.write(value));
        } catch (CodecException e) {
            throw new CodecException("state key " + key + ": " + e.getMessage(), e);
        }
    }

    private <T> StateEntry<T> entry(String key, StoredValue stored, TypeRef<T> type) {
        return new StateEntry<>(key, decode(key, stored, type), stored.etag(), stored.expiresAt(), stored.metadata());
    }

    /**
     * Text that is not JSON can be read as a string, because Dapr stores JSON strings without quotes if the store is
     * encrypted.
     */
    @SuppressWarnings("unchecked") // The type reference determines the type.
    private <T> @Nullable T decode(String key, StoredValue stored, TypeRef<T> type) {
        byte[] bytes = stored.value().bytes();
        if (type.type() == byte[].class) {
            return (T) bytes;
        }
        try {
            return values.read(bytes, type.type());
        } catch (CodecException e) {
            if (type.type() == String.class && !stored.value().json()) {
                return (T) new String(bytes, StandardCharsets.UTF_8);
            }
            throw new CodecException(
                    "state key " + key + " in state store " + this.raw.storeName() + ": " + e.getMessage(), e);
        }
    }
}
