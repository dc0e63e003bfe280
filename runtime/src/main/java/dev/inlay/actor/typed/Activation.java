package dev.inlay.actor.typed;

import dev.inlay.actor.ActorHost.TriggerResult;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.RawActorClient;
import dev.inlay.actor.RawActorClient.StateChange;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.concurrent.Ending;
import dev.inlay.state.StoredValue;
import dev.inlay.time.internal.ApplicationCode;
import dev.inlay.time.internal.DetachedScheduler;
import dev.inlay.time.internal.Handoff;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * An active actor: its object and its memory.
 *
 * <p>Its memory is equal to the store after each call. If that is not certain, because changes could not be saved, a call was
 * cancelled, or the fields of the object may have the changes of a failed call, the activation is lost, and the next call needs another one.
 */
final class Activation {

    private static final @Nullable Object[] NO_ARGUMENTS = {};
    private static final Object NO_RESULT = new Object();

    private final ActorKey key;
    private final ActorClass type;
    private final ActorMemory memory;
    private final Environment environment;
    private final Usage usage = new Usage();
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
            MethodRunner runner,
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

    private Activation(ActorKey key, ActorClass type, ActorMemory memory, Environment environment) {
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
    static Mono<Activation> create(
            ActorKey key,
            ActorClass type,
            Map<String, StoredValue> stored,
            @Nullable String dueReminder,
            JsonCodec codec,
            Environment environment) {
        return Mono.deferContextual(caller -> {
            ActorMemory.Call turn;
            Activation created;
            try {
                ActorMemory memory =
                        new ActorMemory(key, type, codec, stored, environment.messaging(), environment.contracts());
                turn = memory.begin();
                created = Objects.requireNonNull(
                        ApplicationCode.call(caller, () -> new Activation(key, type, memory, environment)));
                memory.createDeclaredTimers();
            } catch (Exception e) {
                return Mono.error(new MethodFailure(e));
            }
            ActorMethod callback = type.onActivate();
            Mono<Object> activated = callback == null ? Mono.empty() : created.run(callback, NO_ARGUMENTS);
            // An object whose activation has failed is not deactivated, but this one was activated.
            Mono<Void> restored = created.memory.restoreDeclaredReminders(environment.client(), dueReminder);
            return created.finish(turn, restored.then(activated), (result, unused) -> created, () -> {})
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
        return Mono.defer(() -> {
            Mono<Object> code = run(method, arguments);
            return method.isReadOnly()
                    ? mapResult(code, result -> convert.apply(result, environment.results()))
                            .onErrorMap(MethodFailure::of)
                    : finish(memory.begin(), code, convert, onLost);
        });
    }

    /** As {@link #call}, for the trigger of a reminder, whose progress is saved with the other changes. */
    Mono<TriggerResult> remind(String reminder, ActorMethod method, @Nullable Object[] arguments, Runnable onLost) {
        if (memory.takeSuperseded(reminder)) {
            return Mono.just(TriggerResult.CONTINUE);
        }
        Conversion<TriggerResult> counted = (result, codec) -> {
            if (!method.isReadOnly()) {
                memory.reminderCalled(reminder);
            }
            return TriggerResult.CONTINUE;
        };
        Mono<TriggerResult> called = call(method, arguments, counted, onLost)
                .map(result -> memory.isLeftOver(reminder) ? TriggerResult.CANCEL : result);
        return type.hasTransactionalReminders()
                ? outbox().hasChangeOf(reminder)
                        .flatMap(isObsolete -> isObsolete ? Mono.just(TriggerResult.CONTINUE) : called)
                : called;
    }

    private Mono<Object> run(ActorMethod method, @Nullable Object[] arguments) {
        return environment
                .runner()
                .run(
                        method,
                        method.isPrivate() ? target : proxy,
                        arguments,
                        usage,
                        method.isReadOnly() ? null : memory::addMessage);
    }

    private static <T> Mono<T> mapResult(Mono<Object> code, Function<@Nullable Object, T> mapper) {
        return code.defaultIfEmpty(NO_RESULT).map(result -> mapper.apply(result == NO_RESULT ? null : result));
    }

    private <T> Mono<T> finish(ActorMemory.Call call, Mono<Object> code, Conversion<T> convert, Runnable onLost) {
        Mono<T> saved = mapResult(
                        code, result -> memory.end(call, environment.results(), codec -> convert.apply(result, codec)))
                .onErrorMap(error -> {
                    if (!memory.discard(call)) {
                        isLost = true;
                    }
                    return MethodFailure.of(error);
                })
                .flatMap(finished -> finished.changes().isEmpty()
                        ? Mono.just(finished.result())
                        : save(finished.changes()).thenReturn(finished.result()));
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

    private void runIfLost(Runnable action) {
        if (isLost) {
            action.run();
        }
    }

    private Mono<Void> save(ActorMemory.Changes changes) {
        RawActorClient client = environment.client();
        Wakeups.Changes wakeups = changes.wakeups();
        Mono<Void> committed = wakeups.messages().isEmpty()
                ? commit(wakeups, changes.state())
                : outbox().commit(
                                wakeups.messages(),
                                messages -> commit(
                                        wakeups,
                                        Stream.concat(changes.state().stream(), Stream.of(messages))
                                                .toList()));
        Mono<Void> saved = committed.onErrorResume(error -> {
            isLost = true;
            return Wakeups.Changes.apply(wakeups.timersUndone(), client, key)
                    .onErrorComplete()
                    .then(Mono.error(error));
        });
        return wakeups.deleted().isEmpty() ? saved : saved.then(Wakeups.Changes.apply(wakeups.deleted(), client, key));
    }

    private Mono<Void> commit(Wakeups.Changes wakeups, List<StateChange> state) {
        RawActorClient client = environment.client();
        Mono<Void> written = state.isEmpty() ? Mono.empty() : client.changeState(key, state);
        return (wakeups.created().isEmpty()
                        ? written
                        : Wakeups.Changes.apply(wakeups.created(), client, key).then(written))
                .doOnSuccess(nothing -> memory.saved());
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
                        .run(callback, callback.isPrivate() ? target : proxy, NO_ARGUMENTS, new Usage(), null);
        return Handoff.fromCaller(usage.close(), DetachedScheduler.INSTANCE)
                .then(deactivated)
                .then()
                .doFinally(signal -> environment.dependencies().destroy(proxy));
    }
}
