package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorHost.TriggerResult;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.JoinableActorState;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.concurrent.Ending;
import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.internal.time.Handoff;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * An active actor: its object and its memory.
 *
 * <p>Its memory is equal to the store after each call. If that is not certain, because changes could not be saved, a call was
 * cancelled, or the fields of the object may have the changes of a failed call, the activation is lost, and the next call needs another one.
 */
final class ActorInstance {

    private static final @Nullable Object[] NO_ARGUMENTS = {};
    private static final Object NO_RESULT = new Object();
    private static final Runnable NOTHING = () -> {};

    private final ActorKey key;
    private final ActorClass type;
    private final ActorMemory memory;
    private final Environment environment;
    private final RunningMethods usage = new RunningMethods();
    private final Object target;
    private final Object proxy;

    /** Whether the memory may differ from the store, or a method that changes it may still be running. */
    private volatile boolean isLost;

    private @Nullable ActorOutbox outbox;

    /**
     * What all activations share.
     *
     * @param client the client for state, reminders and timers
     * @param results writes the results of methods
     */
    record Environment(
            RawActorClient client,
            ActorMethodRunner runner,
            ActorDependencies dependencies,
            ActorMessaging messaging,
            ActorContracts contracts,
            JsonCodec results) {

        ActorOutbox newOutbox(ActorKey actor) {
            return new ActorOutbox(actor, client, messaging);
        }
    }

    /** Converts the result of a method, which is null if there is none. */
    @FunctionalInterface
    interface Conversion<T> {
        T apply(@Nullable Object result, JsonCodec codec);
    }

    private ActorInstance(ActorKey key, ActorClass type, ActorMemory memory, Environment environment) {
        this.key = key;
        this.type = type;
        this.memory = memory;
        this.environment = environment;
        ActorDependencies dependencies = environment.dependencies();
        this.target = type.constructor().create(memory.values(), memory.context(), dependencies);
        this.proxy = dependencies.initialize(target);
    }

    /**
     * Creates the object of an actor, and what its class declares for it.
     *
     * @param stored the values of {@link ActorMemory#keys} that exist
     * @param dueReminder the reminder whose trigger causes the activation; null if something else does
     */
    static Mono<ActorInstance> create(
            ActorKey key,
            ActorClass type,
            Map<String, StoredValue> stored,
            @Nullable String dueReminder,
            JsonCodec codec,
            Environment environment) {
        return Mono.deferContextual(caller -> {
            ActorMemory.Call turn;
            ActorInstance created;
            try {
                ActorMemory memory =
                        new ActorMemory(key, type, codec, stored, environment.messaging(), environment.contracts());
                turn = memory.begin();
                created = Objects.requireNonNull(
                        ApplicationCode.call(caller, () -> new ActorInstance(key, type, memory, environment)));
                memory.createDeclaredTimers();
            } catch (Exception e) {
                return Mono.error(new MethodFailure(e));
            }
            ActorMethod callback = type.onActivate();
            Mono<Void> restored = created.memory.restoreDeclaredReminders(environment.client(), dueReminder);
            Mono<Object> activated =
                    callback == null ? Mono.empty() : created.runInTurn(turn, callback, NO_ARGUMENTS, NOTHING);
            // An object whose activation has failed is not deactivated, but this one was activated.
            return created.finish(
                            turn,
                            restored.onErrorMap(MethodFailure::of).then(activated),
                            (result, unused) -> created,
                            NOTHING)
                    .onErrorResume(error -> error instanceof MethodFailure
                            ? Mono.error(error)
                            : created.end().then(Mono.error(error)));
        });
    }

    /**
     * Calls a method and saves what it has changed.
     *
     * @param convert if it fails, nothing is saved
     * @param onLost runs before the call fails or is cancelled, if the activation is lost then
     * @return fails with {@link MethodFailure} if the method fails, otherwise because the changes cannot be saved
     */
    <T> Mono<T> call(ActorMethod method, @Nullable Object[] arguments, Conversion<T> convert, Runnable onLost) {
        return call(method, arguments, convert, NOTHING, onLost);
    }

    private <T> Mono<T> call(
            ActorMethod method,
            @Nullable Object[] arguments,
            Conversion<T> convert,
            Runnable beforeSave,
            Runnable onLost) {
        return Mono.defer(() -> {
            if (method.isReadOnly()) {
                return mapResult(run(method, arguments, null), result -> convert.apply(result, environment.results()))
                        .onErrorMap(MethodFailure::of);
            }
            ActorMemory.Call call = memory.begin();
            return finish(call, runInTurn(call, method, arguments, beforeSave), convert, onLost);
        });
    }

    /** As {@link #call}, for the trigger of a reminder, whose progress is saved with the other changes. */
    Mono<TriggerResult> remind(
            ActorTrigger trigger, ActorMethod method, @Nullable Object[] arguments, Runnable onLost) {
        String reminder = trigger.name();
        if (memory.takeSuperseded(reminder)) {
            return Mono.just(TriggerResult.CONTINUE);
        } else if (trigger.data().equals(ReminderData.DECLARED) && memory.isLeftOver(reminder)) {
            // The declaration has created it, in a call that was not saved.
            return Mono.just(TriggerResult.CANCEL);
        }
        Mono<TriggerResult> called = call(
                        method,
                        arguments,
                        (_, _) -> TriggerResult.CONTINUE,
                        () -> memory.reminderCalled(reminder),
                        onLost)
                .map(result -> memory.isLeftOver(reminder) ? TriggerResult.CANCEL : result);
        return type.hasTransactionalReminders()
                ? outbox().hasChangeOf(reminder)
                        .flatMap(isObsolete -> isObsolete ? Mono.just(TriggerResult.CONTINUE) : called)
                : called;
    }

    /**
     * Fails with {@link MethodFailure}, unless a save in the method's transaction has failed.
     *
     * @param beforeSave runs once, if the method succeeds
     */
    @SuppressWarnings("ReferenceEquality") // Only a proxy begins a transaction.
    private Mono<Object> runInTurn(
            ActorMemory.Call call, ActorMethod method, @Nullable Object[] arguments, Runnable beforeSave) {
        if (proxy == target || !call.isOutermost() || !(environment.client() instanceof JoinableActorState store)) {
            return Ending.of(run(method, arguments, memory::addMessage), _ -> beforeSave.run(), MethodFailure::of);
        }
        return Mono.deferContextual(caller -> {
            TransactionalTurn turn = new TransactionalTurn(memory, store, joined -> {
                beforeSave.run();
                return save(memory.takeChanges(), joined::include).contextWrite(caller);
            });
            return Ending.of(
                    turn.around(run(method, arguments, turn)),
                    _ -> {
                        if (!turn.hasTakenChanges()) {
                            beforeSave.run();
                        }
                    },
                    error -> {
                        if (turn.hasTakenChanges()) {
                            isLost = true;
                        }
                        return error;
                    });
        });
    }

    private Mono<Object> run(
            ActorMethod method, @Nullable Object[] arguments, @Nullable Consumer<PublishRequest> turn) {
        return environment.runner().run(method, method.isPrivate() ? target : proxy, arguments, usage, turn);
    }

    private static <T> Mono<T> mapResult(Mono<Object> code, Function<@Nullable Object, T> mapper) {
        return code.defaultIfEmpty(NO_RESULT).map(result -> mapper.apply(result == NO_RESULT ? null : result));
    }

    private <T> Mono<T> finish(ActorMemory.Call call, Mono<Object> code, Conversion<T> convert, Runnable onLost) {
        Mono<T> saved = mapResult(code, result -> end(call, result, convert))
                .onErrorMap(error -> {
                    if (!memory.discard(call)) {
                        isLost = true;
                    }
                    return error;
                })
                .flatMap(finished -> finished.changes().isEmpty()
                        ? Mono.just(finished.result())
                        : save(finished.changes(), write -> write.doOnSuccess(_ -> memory.saved()))
                                .thenReturn(finished.result()));
        return Ending.of(
                saved,
                result -> {},
                error -> {
                    runIfLost(onLost);
                    return error;
                },
                () -> {
                    if (!memory.cancel(call)) {
                        isLost = true;
                    }
                    runIfLost(onLost);
                });
    }

    private <T> ActorMemory.Finished<T> end(ActorMemory.Call call, @Nullable Object result, Conversion<T> convert) {
        try {
            return memory.end(call, environment.results(), codec -> convert.apply(result, codec));
        } catch (RuntimeException e) {
            throw MethodFailure.of(e);
        }
    }

    private void runIfLost(Runnable action) {
        if (isLost) {
            action.run();
        }
    }

    /** @param aroundWrite surrounds the write of the state, which may be empty */
    private Mono<Void> save(ActorMemory.Changes changes, UnaryOperator<Mono<Void>> aroundWrite) {
        RawActorClient client = environment.client();
        Wakeups.Changes wakeups = changes.wakeups();
        Mono<Void> committed = wakeups.messages().isEmpty()
                ? commit(wakeups, changes.state(), aroundWrite)
                : outbox().commit(
                                wakeups.messages(),
                                messages -> commit(
                                        wakeups,
                                        Stream.concat(changes.state().stream(), Stream.of(messages))
                                                .toList(),
                                        aroundWrite));
        Mono<Void> saved = committed.onErrorResume(error -> {
            isLost = true;
            return Wakeups.Changes.apply(wakeups.timersUndone(), client, key)
                    .onErrorComplete()
                    .then(Mono.error(error));
        });
        return wakeups.deleted().isEmpty() ? saved : saved.then(Wakeups.Changes.apply(wakeups.deleted(), client, key));
    }

    private Mono<Void> commit(Wakeups.Changes wakeups, List<StateChange> state, UnaryOperator<Mono<Void>> aroundWrite) {
        RawActorClient client = environment.client();
        Mono<Void> written = aroundWrite.apply(state.isEmpty() ? Mono.empty() : client.changeState(key, state));
        return wakeups.created().isEmpty()
                ? written
                : Wakeups.Changes.apply(wakeups.created(), client, key).then(written);
    }

    /** Created when it is needed, because there can be many idle actors. */
    synchronized ActorOutbox outbox() {
        if (outbox == null) {
            outbox = environment.newOutbox(key);
        }
        return outbox;
    }

    /** See {@link DeclaredReminders#replace}. */
    void replaceReminders(RemindersDocument written) {
        memory.replaceReminders(written);
    }

    /** Releases the object after its last method has ended. */
    Mono<Void> end() {
        ActorMethod callback = type.onDeactivate();
        Mono<?> deactivated = callback == null
                ? Mono.empty()
                : environment
                        .runner()
                        .run(callback, callback.isPrivate() ? target : proxy, NO_ARGUMENTS, new RunningMethods(), null);
        return Handoff.fromCaller(usage.close(), DetachedScheduler.INSTANCE)
                .then(deactivated)
                .then()
                .doFinally(signal -> environment.dependencies().destroy(proxy));
    }
}
