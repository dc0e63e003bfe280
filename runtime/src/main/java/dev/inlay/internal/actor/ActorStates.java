package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ActorError;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.concurrent.Ending;
import dev.inlay.internal.state.ActorStateAccess;
import dev.inlay.internal.state.EncryptedValues;
import dev.inlay.internal.state.JoinedSave;
import dev.inlay.internal.state.SqlTransaction;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The state of actors, under Dapr's keys: app id, actor type, actor id and name, separated by {@code ||}. {@link StateFence} has the
 * rules by which an activation that is no longer the current one cannot change it. Thread-safe.
 */
public final class ActorStates {

    private static final Logger LOG = LoggerFactory.getLogger(ActorStates.class);

    private static final String SEPARATOR = "||";

    private static final String FENCE = ActorStateAccess.FENCE;

    /** A fence that nobody removes, for example after a crash, expires. Nobody can write then until it is claimed again. */
    private static final Duration FENCE_TTL = Duration.ofDays(30);

    /** How often {@link #renew} is due. Three renewals in a row may fail. */
    static final Duration RENEWAL_INTERVAL = Duration.ofDays(7);

    private static final int MAX_RENEWALS = 16;

    /** Distributed stores keep keys with the same partition key together. */
    private static final String PARTITION_KEY = "partitionKey";

    private final AppIdentity app;
    private final ActorStateAccess store;
    private final String cure;

    /** The keys of one actor. */
    private record Keys(String prefix, Map<String, String> metadata) {

        static Keys of(AppIdentity app, ActorKey actor) {
            String prefix = app.appId() + SEPARATOR + actor.type() + SEPARATOR + actor.id();
            return new Keys(prefix, Map.of(PARTITION_KEY, prefix));
        }

        String key(String name) {
            return prefix + SEPARATOR + name;
        }

        StoreGet read(String name) {
            return new StoreGet(key(name), Consistency.UNSPECIFIED, metadata);
        }

        /** Writes the fence. */
        StoreOperation write(StateStore component, StateValue name) {
            Duration ttl = component.features().contains(StateFeature.TTL) ? FENCE_TTL : null;
            return new StoreSet(
                    key(FENCE), name, null, Concurrency.UNSPECIFIED, Consistency.UNSPECIFIED, ttl, metadata);
        }

        /** Executes operations if the fence has this name. */
        Mono<Void> transact(StateStore component, List<StoreOperation> operations, StateValue name) {
            String fence = key(FENCE);
            return component.transactFenced(fence, operations, List.of(new ExpectedValue(fence, name)));
        }

        /** Whether a transaction can check this value together with the fence. One of Redis Cluster cannot. */
        boolean canExpect(StateStore component, String name) {
            return component.checksValues()
                    && component.colocatedKey(key(name), key(FENCE)).equals(key(name));
        }
    }

    /** @param isPlaced whether instances agree on the locations of actors */
    public ActorStates(AppIdentity app, ActorStateAccess store, boolean isPlaced) {
        this.cure = isPlaced
                ? ""
                : " (cure: several instances need a cluster, or sidecars a placement service in"
                        + " --placement-host-address)";
        this.app = app;
        this.store = store;
    }

    /** Whether there is a state store for actors. */
    public boolean isConfigured() {
        return store.isConfigured();
    }

    /**
     * Reads values by their names. Names without a value are left out.
     *
     * @param active the activation that reads them; null if the actor is not active here
     */
    Mono<Map<String, StoredValue>> get(ActorKey actor, List<String> names, @Nullable ActiveActor active) {
        Keys keys = Keys.of(app, actor);
        Mono<Void> claimed = active == null ? Mono.empty() : claim(active.fence(), keys);
        return claimed.then(Mono.defer(
                        () -> store.get(names.stream().map(keys::read).toList())))
                .map(found -> {
                    Map<String, StoredValue> values = new HashMap<>();
                    for (String name : names) {
                        StoredValue value = found.get(keys.key(name));
                        if (value != null) {
                            values.put(name, value);
                        }
                    }
                    if (active != null && !values.isEmpty()) {
                        active.fence().hasState(true);
                        values.forEach((name, value) -> active.footprint().valueHas(name, lengthOf(value.value())));
                    }
                    return values;
                })
                .onErrorMap(error -> failed(ActorError.STATE_GET, error));
    }

    /** Writes the name of an activation, unless that has been done. */
    private Mono<Void> claim(StateFence fence, Keys keys) {
        return Mono.defer(() -> {
            if (fence.isClaimed()) {
                return Mono.empty();
            }
            StateValue name = fence.newName();
            return store.transact(
                            1,
                            component -> component.checksValues()
                                    ? component.transactFenced(
                                            keys.key(FENCE), List.of(keys.write(component, name)), List.of())
                                    : Mono.empty())
                    .doOnSuccess(done -> fence.claimed(name, !store.isInProcess()));
        });
    }

    /** Removes the fence of an activation that has ended, unless the actor has state or another activation. Never fails. */
    Mono<Void> release(ActiveActor ended) {
        return ended.fence().hasState()
                ? Mono.empty()
                : whileClaimed(
                        ended,
                        (component, keys, name) -> ActorStateAccess.delete(keys.key(FENCE), null, keys.metadata()));
    }

    /** Keeps the fences of actors that are still active from expiring. Never fails. */
    Mono<Void> renew(List<ActiveActor> actors) {
        return Flux.fromIterable(actors)
                .flatMap(
                        actor -> whileClaimed(actor, (component, keys, name) -> keys.write(component, name)),
                        MAX_RENEWALS)
                .then();
    }

    private interface FenceChange {
        StoreOperation of(StateStore component, Keys keys, StateValue name);
    }

    private Mono<Void> whileClaimed(ActiveActor actor, FenceChange change) {
        StateValue name = actor.fence().certainName();
        if (name == null) {
            return Mono.empty();
        }
        Keys keys = Keys.of(app, actor.key());
        return store.transact(
                        1,
                        component -> component.checksValues()
                                ? keys.transact(component, List.of(change.of(component, keys, name)), name)
                                        .onErrorComplete(UnexpectedValueException.class)
                                : Mono.empty())
                .doOnError(error ->
                        LOG.debug("Failed to update the fence of actor '{}': {}", actor.key(), ErrorMessages.of(error)))
                .onErrorComplete();
    }

    private static @Nullable StateValue valueOf(@Nullable StoredValue stored) {
        return stored == null ? null : stored.value();
    }

    /**
     * Changes the state of an active actor as one transaction. Fails with {@link ActorError#ACTIVATION_LOST} if the actor is
     * active elsewhere in the meantime; nothing is written then. After another failure, {@link StateFence#isUncertain} says
     * whether the activation must end.
     */
    Mono<Void> change(ActiveActor active, List<RawActorClient.StateChange> changes) {
        Keys keys = Keys.of(app, active.key());
        List<StoreOperation> operations = operations(keys, changes);
        if (operations.isEmpty()) {
            return Mono.empty();
        }
        return Ending.of(
                transact(active, keys, operations),
                done -> {
                    active.fence().hasState(allLast(operations));
                    changes.forEach(change -> active.footprint().valueHas(change.key(), lengthOf(change.value())));
                },
                error -> failed(ActorError.STATE_SAVE, error));
    }

    /** See {@link dev.inlay.internal.actor.FencedState#canCompare}. */
    Mono<Boolean> canCompare(ActorKey actor, String name) {
        Keys keys = Keys.of(app, actor);
        return store.ask(component -> !(component instanceof EncryptedValues values && values.encrypts(keys.key(name)))
                && keys.canExpect(component, name));
    }

    /** See {@link dev.inlay.internal.actor.FencedState#compareAndWrite}. */
    Mono<Void> compareAndWrite(
            ActorKey actor,
            List<RawActorClient.StateChange> changes,
            List<ExpectedValue> expected,
            Supplier<@Nullable StateValue> fence) {
        Keys keys = Keys.of(app, actor);
        List<ExpectedValue> values = new ArrayList<>(expected);
        values.replaceAll(each -> new ExpectedValue(keys.key(each.key()), each.value()));
        return store.transact(changes.size() + 1, component -> {
                    List<StoreOperation> operations = new ArrayList<>(operations(keys, changes));
                    StateValue name = fence.get();
                    if (name != null) {
                        operations.add(keys.write(component, name));
                    }
                    return component.transact(operations, values);
                })
                .onErrorMap(error -> failed(ActorError.STATE_SAVE, error));
    }

    Mono<Void> claim(ActiveActor active) {
        return claim(active.fence(), Keys.of(app, active.key()));
    }

    /** Like {@link #change}, for an activation that ends after any failure, and so need not find out whether an attempt was executed. */
    Mono<Void> changeOrFail(ActiveActor active, List<RawActorClient.StateChange> changes) {
        Keys keys = Keys.of(app, active.key());
        List<StoreOperation> operations = operations(keys, changes);
        return claim(active.fence(), keys)
                .then(store.transact(operations.size() + 1, component -> {
                    if (!component.checksValues()) {
                        return operations.isEmpty() ? Mono.empty() : component.transact(operations);
                    }
                    return attempt(component, keys, operations, active.fence(), name -> {});
                }))
                .onErrorMap(error -> failed(ActorError.STATE_SAVE, error));
    }

    /** See {@link ActorStateAccess#join}. */
    Mono<JoinedSave> join(List<SqlTransaction> open) {
        return store.join(open);
    }

    Mono<Integer> maxTransactionSize() {
        return store.ask(StateStore::maxTransactionSize);
    }

    private static List<StoreOperation> operations(Keys keys, List<RawActorClient.StateChange> changes) {
        List<StoreOperation> operations = new ArrayList<>(changes.size());
        for (RawActorClient.StateChange change : changes) {
            operations.add(operation(keys, change));
        }
        return Collections.unmodifiableList(operations);
    }

    private static int lengthOf(@Nullable StateValue value) {
        return value == null ? 0 : value.bytes().length;
    }

    private static boolean allLast(List<StoreOperation> operations) {
        for (StoreOperation operation : operations) {
            if (!(operation instanceof StoreSet set && set.ttl() == null)) {
                return false;
            }
        }
        return true;
    }

    private static boolean hasEtag(List<StoreOperation> operations) {
        for (StoreOperation operation : operations) {
            if (operation.etag() != null) {
                return true;
            }
        }
        return false;
    }

    private static StoreOperation operation(Keys keys, RawActorClient.StateChange change) {
        String key = keys.key(change.key());
        if (ActorStateAccess.isFence(key)) {
            throw InlayException.of(
                    CommonError.BAD_REQUEST,
                    "invalid key: '" + change.key() + "' (" + FENCE
                            + " is reserved for the fence of an actor; choose another key)");
        }
        Map<String, String> metadata = keys.metadata();
        if (!change.metadata().isEmpty()) {
            metadata = new HashMap<>(change.metadata());
            metadata.putAll(keys.metadata());
        }
        StateValue value = change.value();
        return value == null
                ? ActorStateAccess.delete(key, change.etag(), metadata)
                : ActorStateAccess.set(key, value, change.etag(), metadata);
    }

    private Mono<Void> transact(ActiveActor active, Keys keys, List<StoreOperation> operations) {
        StateFence fence = active.fence();
        long before = fence.lastChange();
        Set<StateValue> written = ConcurrentHashMap.newKeySet();
        Mono<Void> transaction = store.transact(
                operations.size() + 1,
                component -> component.checksValues()
                        ? attempt(component, keys, operations, fence, written::add)
                        : component.transact(operations));
        return (fence.isClaimed() ? transaction : claim(fence, keys).then(transaction))
                .onErrorResume(
                        error -> error instanceof UnexpectedValueException || error instanceof EtagMismatchException,
                        rejected -> store.get(List.of(keys.read(FENCE))).flatMap(found -> {
                            StateValue actual = valueOf(found.get(keys.key(FENCE)));
                            // An earlier attempt may have been executed without a reply.
                            boolean isExecuted = actual != null
                                    && written.stream().anyMatch(name -> Arrays.equals(name.bytes(), actual.bytes()));
                            if (rejected instanceof EtagMismatchException
                                    && !isExecuted
                                    && (actual == null || fence.isOwn(actual))) {
                                return Mono.error(rejected);
                            }
                            if (!fence.isKept(actual, before)) {
                                return Mono.error(lost(active.key(), fence.isOwn(actual), rejected));
                            }
                            return isExecuted ? Mono.empty() : transact(active, keys, operations);
                        }));
    }

    private InlayException lost(ActorKey actor, boolean hasLostChanges, Throwable rejection) {
        String message = hasLostChanges
                ? "the state store has lost changes of actor '" + actor
                        + "', as after a failover or a restore; its state was not changed"
                : ActorError.ACTIVATION_LOST.text(actor) + cure;
        return new InlayException(ActorError.ACTIVATION_LOST, message, rejection);
    }

    private static Mono<Void> attempt(
            StateStore component,
            Keys keys,
            List<StoreOperation> operations,
            StateFence fence,
            Consumer<StateValue> onNewName) {
        StateFence.Attempt attempt = fence.begin(hasEtag(operations));
        StateValue replacement = attempt.replacement();
        List<StoreOperation> all = replacement == null ? operations : new ArrayList<>(operations);
        if (replacement != null) {
            onNewName.accept(replacement);
            all.add(keys.write(component, replacement));
        }
        Function<StateStore, Mono<Void>> write = store -> keys.transact(store, all, attempt.expected());
        return Ending.of(
                Mono.deferContextual(subscriber -> JoinedSave.of(subscriber) instanceof JoinedSave save
                        ? save.write(write)
                        : write.apply(component)),
                done -> fence.succeeded(attempt),
                error -> {
                    if (ActorStateAccess.mayHaveSucceeded(error)) {
                        fence.uncertain();
                    }
                    return error;
                },
                fence::uncertain);
    }

    private static Throwable failed(ActorError code, Throwable error) {
        return error instanceof InlayException known && known.code() instanceof ActorError
                ? error
                : new InlayException(code, code.text(ErrorMessages.of(error)), error);
    }
}
