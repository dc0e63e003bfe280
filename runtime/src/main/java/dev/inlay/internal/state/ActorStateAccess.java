package dev.inlay.internal.state;

import dev.inlay.component.ComponentContext;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.block.ComponentSettings;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Reads and writes the state store for actors by complete keys. As in Dapr, the key prefix of the store does not apply to actors.
 * Calls fail with the exceptions of the store, or with {@link ActorError#NO_STATE_STORE}. Thread-safe.
 */
public final class ActorStateAccess {

    /** The capability of stores with all features that actors need. */
    private static final String ACTOR = "ACTOR";

    /** The name of an actor's fence among its values. Dapr's own runtime does not know it. */
    public static final String FENCE = "inlay.activation";

    private static final Pattern OF_WORKFLOWS = Pattern.compile("[^|]+\\.(workflow|activity|queue)\\|\\|");

    private final ComponentSettings<Optional<ValueCipher>> ciphers =
            new ComponentSettings<>(context -> Optional.ofNullable(ValueCipher.of(context)));
    private final ActorStore store;
    private final ComponentClient<StateStore> stores;

    public ActorStateAccess(
            ActorStore store, ComponentLookup components, ResiliencyPolicies policies, Telemetry telemetry) {
        this.store = store;
        this.stores = StoreClient.stores(components, policies, telemetry);
    }

    /** Whether there is a store for actors. It may not be ready. */
    public boolean isConfigured() {
        return store.find() != null;
    }

    /** Whether the store runs in this process, so that it has no failover. */
    public boolean isInProcess() {
        ComponentHandle<StateStore> handle = store.find();
        return handle != null && InProcessStores.has(handle.context().type());
    }

    /** The values of several keys, by key. Keys without a value are left out. */
    public Mono<Map<String, StoredValue>> get(List<StoreGet> reads) {
        return call("get", ready -> {
            StateStore component = component(ready);
            Mono<Map<String, StoredValue>> found = ready.attempt(() -> get(component, reads));
            return component instanceof EncryptedValues
                    ? found
                    : found.doOnNext(values -> values.values().forEach(ValueCipher::requirePlain));
        });
    }

    /** Asks the store what it can do, when it is ready. */
    public <T> Mono<T> ask(Function<StateStore, T> question) {
        return Mono.defer(() -> {
            ComponentHandle<StateStore> handle = store.find();
            return handle == null
                    ? Mono.error(InlayException.of(ActorError.NO_STATE_STORE))
                    : handle.whenReady().map(ready -> question.apply(component(ready, handle.context())));
        });
    }

    /**
     * A save in the first of these transactions that reaches the store. Empty if the store is in another database.
     *
     * @param open not empty
     */
    public Mono<JoinedSave> join(List<SqlTransaction> open) {
        return Mono.justOrEmpty(store.find())
                .flatMap(handle -> new OpenTransactions(open)
                        .join(handle, false)
                        .map(joined -> new JoinedSave(open.getFirst(), component(joined, handle.context()))));
    }

    private StateStore component(ComponentClient<StateStore>.ReadyComponent ready) {
        return component(ready.component(), ready.context());
    }

    private StateStore component(StateStore plain, ComponentContext context) {
        ValueCipher cipher = ciphers.of(context).orElse(null);
        return cipher == null
                ? plain
                : new EncryptingActorStore(plain, cipher, ValueCipher.Actors.of(context), context.time());
    }

    /** Whether a complete key is that of a fence. */
    public static boolean isFence(String key) {
        return key.endsWith(KeyPrefix.SEPARATOR + FENCE);
    }

    /** Whether a complete key belongs to one of an application's actors or workflows, and not to the documents of its jobs. */
    static boolean isValueOfActor(String appId, String key) {
        String prefix = appId + KeyPrefix.SEPARATOR;
        return key.startsWith(prefix)
                && key.indexOf(KeyPrefix.SEPARATOR, prefix.length()) >= 0
                && (!key.startsWith(InternalActorTypes.PREFIX, prefix.length())
                        || OF_WORKFLOWS
                                .matcher(key)
                                .region(prefix.length(), key.length())
                                .lookingAt());
    }

    private static Mono<Map<String, StoredValue>> get(StateStore component, List<StoreGet> reads) {
        if (reads.size() == 1) {
            StoreGet read = reads.get(0);
            return component.get(read).map(value -> Map.of(read.key(), value)).defaultIfEmpty(Map.of());
        }
        return component.bulkGet(reads, reads.size()).collectList().map(results -> {
            Map<String, StoredValue> values = new HashMap<>();
            for (StoreGetResult result : results) {
                if (result.error() != null) {
                    throw new IllegalStateException(result.error());
                }
                if (result.value() != null) {
                    values.put(result.key(), result.value());
                }
            }
            return values;
        });
    }

    /**
     * Executes a transaction under the resiliency policy of the store.
     *
     * @param size the number of its operations
     * @param attempt creates each attempt
     */
    public Mono<Void> transact(int size, Function<StateStore, Mono<Void>> attempt) {
        return call("transaction", ready -> {
            int limit = ready.component().maxTransactionSize();
            if (size > limit) {
                throw StateStoreException.tooManyOperations(ready.context().name(), size, limit);
            }
            StateStore component = component(ready);
            return ready.attempt(() -> attempt.apply(component));
        });
    }

    /**
     * A write for a transaction.
     *
     * @param etag the ETag that the current value must have; null for any
     * @param metadata the metadata of the request, which may contain {@code ttlInSeconds}
     */
    public static StoreSet set(String key, StateValue value, @Nullable String etag, Map<String, String> metadata) {
        return new StoreSet(
                key,
                value,
                etag,
                Concurrency.UNSPECIFIED,
                Consistency.UNSPECIFIED,
                TtlMetadata.of(null, metadata),
                metadata);
    }

    /**
     * A deletion for a transaction.
     *
     * @param etag the ETag that the current value must have; null for any
     */
    public static StoreDelete delete(String key, @Nullable String etag, Map<String, String> metadata) {
        return new StoreDelete(key, etag, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, metadata);
    }

    /** Whether a transaction that has failed in this way may have been executed, or may be executed later. */
    public static boolean mayHaveSucceeded(Throwable error) {
        return !StateExceptions.isRejection(error);
    }

    private <T> Mono<T> call(String operation, Function<ComponentClient<StateStore>.ReadyComponent, Mono<T>> body) {
        return Mono.defer(() -> {
            ComponentHandle<StateStore> handle = store.find();
            return handle == null
                    ? Mono.error(InlayException.of(ActorError.NO_STATE_STORE))
                    : stores.call(handle.context().name(), operation, UnaryOperator.identity(), ready -> {
                        if (!ready.component().capabilities().contains(ACTOR)) {
                            throw new InlayException(
                                    ActorError.NO_STATE_STORE,
                                    "the state store is not configured to use the actor runtime: "
                                            + ready.context().displayName()
                                            + " has actorStateStore, but its server or type lacks transactions or ETags"
                                            + " (cure: another store; for MongoDB, a replica set)");
                        }
                        return body.apply(ready);
                    });
        });
    }
}
