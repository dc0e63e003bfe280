package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.actor.FailureStatus;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorHost;
import dev.inlay.internal.actor.ActorHost.TriggerResult;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.call.BackgroundMethod;
import dev.inlay.internal.call.ReminderMethods;
import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.concurrent.Ending;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.json.CheckedCodec;
import dev.inlay.internal.json.GuardedCodec;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.CallerContext;
import dev.inlay.internal.time.Handoff;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * Hosts the actors of annotated classes.
 *
 * <p>Thread-safe.
 */
public final class ActorBeans implements ActorHost {

    private static final Logger LOG = LoggerFactory.getLogger(ActorBeans.class);

    private final Map<String, ActorClass> types;
    private final RawActorClient client;
    private final JsonCodec codec;
    private final ActorResponses responses;
    private final IdentityHashMap<ActorMethod, BackgroundMethod> reminders = new IdentityHashMap<>();
    private final RemindersWithoutMethod withoutMethod;
    private final ActorInstance.Environment environment;
    private final Map<ActorKey, ActiveObject> objects = new ConcurrentHashMap<>();

    private final Function<ActorKey, ActiveObject> newObject = actor -> new ActiveObject(actor, null);

    /** The ends of the objects that were replaced, and may still run a method. */
    private final Map<ActiveObject, Mono<Void>> lost = new ConcurrentHashMap<>();

    /**
     * @param types the classes, each for another actor type
     * @param client for state, reminders and timers
     * @param codec converts arguments, results and state
     * @param blocking runs the methods that may block. It needs many threads, because they wait for each other if actors call
     *     actors
     */
    public ActorBeans(
            Collection<ActorClass> types,
            RawActorClient client,
            JsonCodec codec,
            ActorDependencies dependencies,
            Scheduler blocking) {
        this(types, client, codec, dependencies, blocking, ActorBeans::noClient, TimeSource.system(), null);
    }

    static Object noClient(Class<?> type) {
        throw new IllegalStateException("these actors have no runtime, which their events and jobs need");
    }

    /**
     * Actors whose commits can include events and jobs.
     *
     * @param clients the clients of the runtime by their types
     */
    public ActorBeans(
            Collection<ActorClass> types,
            RawActorClient client,
            JsonCodec codec,
            ActorDependencies dependencies,
            Scheduler blocking,
            Function<Class<?>, Object> clients) {
        this(
                types,
                client,
                codec,
                dependencies,
                blocking,
                clients,
                clients.apply(JobChanges.class) instanceof JobChanges jobs ? jobs.time() : TimeSource.system(),
                (Contracts) clients.apply(Contracts.class));
    }

    ActorBeans(
            Collection<ActorClass> types,
            RawActorClient client,
            JsonCodec codec,
            ActorDependencies dependencies,
            Scheduler blocking,
            Function<Class<?>, Object> clients,
            TimeSource time,
            @Nullable Contracts contracts) {
        this.types = types.stream()
                .collect(Collectors.toUnmodifiableMap(ActorClass::name, Function.identity(), (one, other) -> {
                    throw new InvalidActorException(
                            other.type(),
                            "its actor type '" + one.name() + "' is also that of "
                                    + one.type().getName());
                }));
        CallerContext.load();
        this.client = client;
        this.codec = new GuardedCodec(CheckedCodec.ofStored(codec));
        this.responses = new ActorResponses(new GuardedCodec(CheckedCodec.ofMessages(codec)));
        ActorContracts declared = new ActorContracts(types, contracts, this.codec);
        this.withoutMethod = new RemindersWithoutMethod(client, this.codec, time, declared::isReminderOfPeer);
        StoredContext stored = StoredContext.NONE;
        if (dependencies instanceof ReminderMethods background) {
            stored = background.storedContext();
            for (ActorClass type : types) {
                for (ActorMethod method : type.reminders().methods().values()) {
                    reminders.computeIfAbsent(method, absent -> background.reminder(type.type(), method.declared()));
                }
            }
        }
        this.environment = new ActorInstance.Environment(
                client,
                new ActorMethodRunner(blocking, dependencies, reminders::get),
                dependencies,
                new ActorMessaging(clients, stored, time),
                declared,
                responses.codec());
    }

    private ActorClass type(ActorKey actor) {
        ActorClass type = types.get(actor.type());
        if (type == null) {
            throw new IllegalArgumentException("the actor type " + actor.type() + " is not hosted here");
        }
        return type;
    }

    @Override
    public boolean isInProcess() {
        return true;
    }

    @Override
    public boolean isReadOnly(String actorType, String method) {
        ActorClass type = types.get(actorType);
        ActorMethod found = type == null ? null : type.method(method);
        return found != null && found.isReadOnly();
    }

    @Override
    public boolean hasMethod(String actorType, String method) {
        ActorClass type = types.get(actorType);
        return type != null && type.method(method) != null;
    }

    @Override
    public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
        ActorMethod method = method(type(actor), request);
        if (method == null) {
            request.body().release();
            return Mono.error(new ActorMethodNotFoundException(actor, request.method()));
        }
        Mono<InvokeResponse> response = request.body()
                .toBytes(Integer.MAX_VALUE)
                .flatMap(body -> call(
                        actor,
                        method,
                        () -> Arguments.read(method, body, codec),
                        (result, writer) -> ActorResponses.of(result, method.result(), request.headers(), writer)));
        return inChain(response, request.headers(), reason -> {
            FailureStatus status = environment.dependencies().status(reason);
            log(actor, method, reason);
            return responses.failure(reason, status);
        });
    }

    /**
     * An interrupted method fails when nobody waits for it any more. {@link Ending} keeps Reactor from logging that as a dropped error.
     *
     * @param onFailure converts what the method has thrown
     */
    private static <T> Mono<T> inChain(Mono<T> call, MessageHeaders headers, UnaryOperator<Throwable> onFailure) {
        return Ending.of(
                call.contextWrite(context -> CallContext.withChain(context, CallContext.chain(headers))),
                result -> {},
                error -> error instanceof MethodFailure failure ? onFailure.apply(failure.reason()) : error);
    }

    private static @Nullable ActorMethod method(ActorClass type, InvokeRequest request) {
        ActorMethod method = type.method(request.method());
        return method == null ? type.method(request.actorMethod()) : method;
    }

    private static void log(ActorKey actor, ActorMethod method, Throwable reason) {
        if (reason instanceof InterruptedException || reason instanceof RunAbortedException) {
            LOG.debug("The method {} of the actor {} was cancelled", method.name(), actor);
        } else if (reason instanceof InlayException || reason instanceof NotUnderstoodException) {
            LOG.warn("The method {} of the actor {} failed: {}", method.name(), actor, reason.getMessage());
        } else {
            LOG.warn("The method {} of the actor {} failed", method.name(), actor, reason);
        }
    }

    @Override
    public <T> Mono<T> admit(ActorKey actor, ActorTrigger trigger, Mono<T> delivery) {
        BackgroundMethod method = trigger.kind() == ActorTrigger.Kind.REMINDER
                ? reminders.get(type(actor).reminders().method(trigger.name()))
                : null;
        return method == null
                ? delivery
                : method.deliver(actor::id, method.readContext(ReminderData.context(trigger.data())), delivery);
    }

    @Override
    public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
        if (ActorOutbox.isReminder(trigger)) {
            return Mono.defer(() -> outbox(actor).flush(trigger.name())).thenReturn(TriggerResult.CONTINUE);
        }
        if (RefusedCalls.isReminder(trigger)) {
            return RefusedCalls.send(trigger, environment.messaging()).thenReturn(TriggerResult.CONTINUE);
        }
        return inChain(
                Mono.defer(() -> trigger.kind() == ActorTrigger.Kind.REMINDER
                        ? remind(actor, trigger)
                        : runTimer(actor, trigger)),
                trigger.headers(),
                reason -> reason instanceof RunAbortedException ? new UndeliveredException(reason) : reason);
    }

    /** No object is created for it, so an actor that cannot be activated does not hold up what it has committed. */
    private ActorOutbox outbox(ActorKey actor) {
        ActorInstance active = active(actor);
        return active == null ? environment.newOutbox(actor) : active.outbox();
    }

    private @Nullable ActorInstance active(ActorKey actor) {
        ActiveObject object = objects.get(actor);
        return object == null ? null : object.active;
    }

    private Mono<TriggerResult> remind(ActorKey actor, ActorTrigger trigger) {
        ActorClass.Triggered declared = type(actor).reminders();
        String name = trigger.name();
        ActorMethod method = declared.method(name);
        if (method == null) {
            return withoutMethod.trigger(actor, name, ActorClass.missing(declared, "Reminder", name), written -> {
                ActorInstance active = active(actor);
                if (active != null) {
                    active.replaceReminders(written);
                }
            });
        }
        return Mono.fromSupplier(() -> Arguments.read(method, trigger.data(), codec))
                .onErrorMap(MethodFailure::new)
                .delaySubscription(environment.contracts().checkData(method, trigger.data()))
                .flatMap(arguments -> remind(actor, trigger, method, arguments))
                .onErrorMap(ActorBeans::waitIfNotUnderstood)
                .doOnError(MethodFailure.class, failure -> log(actor, method, failure.reason()));
    }

    private Mono<TriggerResult> remind(
            ActorKey actor, ActorTrigger trigger, ActorMethod method, @Nullable Object[] arguments) {
        ActiveObject object = objects.computeIfAbsent(actor, absent -> new ActiveObject(actor, trigger.name()));
        ActorInstance active = object.active;
        return (active == null ? Handoff.fromCaller(object.activation, DetachedScheduler.INSTANCE) : Mono.just(active))
                .flatMap(current -> current.remind(trigger, method, arguments, object::removeLost));
    }

    /** Other code may read the data of the reminder and the state of its actor, so the reminder uses up no attempt. */
    private static Throwable waitIfNotUnderstood(Throwable error) {
        Throwable reason = error instanceof MethodFailure failure ? failure.reason() : error;
        return reason instanceof NotUnderstoodException misfit ? UndeliveredException.notUnderstood(misfit) : error;
    }

    private Mono<TriggerResult> runTimer(ActorKey actor, ActorTrigger timer) {
        ActorMethod method = timerMethod(type(actor), timer);
        return call(
                        actor,
                        method,
                        () -> Arguments.read(method, timer.data(), codec),
                        (result, writer) -> TriggerResult.CONTINUE)
                .doOnError(MethodFailure.class, failure -> log(actor, method, failure.reason()));
    }

    private static ActorMethod timerMethod(ActorClass type, ActorTrigger trigger) {
        // Timers that were created by the API may call any public method.
        ActorMethod method = type.timers().method(trigger.name()) != null ? null : type.method(trigger.callback());
        return method == null ? ActorClass.find(type.timers(), "Timer", trigger.name()) : method;
    }

    /** Calls an actor, after its activation if necessary. The result must be subscribed to at once. */
    private <T> Mono<T> call(
            ActorKey actor,
            ActorMethod method,
            Supplier<@Nullable Object[]> arguments,
            ActorInstance.Conversion<T> convert) {
        @Nullable Object[] values;
        try {
            values = arguments.get();
        } catch (RuntimeException e) {
            return Mono.error(new MethodFailure(e));
        }
        ActiveObject object = objects.computeIfAbsent(actor, newObject);
        ActorInstance active = object.active;
        return active == null
                ? Handoff.fromCaller(object.activation, DetachedScheduler.INSTANCE)
                        .flatMap(created -> object.call(created, method, values, convert))
                : object.call(active, method, values, convert);
    }

    @Override
    public Mono<Void> deactivate(ActorKey actor) {
        return Mono.defer(() -> {
            ActiveObject object = objects.remove(actor);
            return object == null ? Mono.empty() : object.end();
        });
    }

    @Override
    public Mono<Void> methodsEnded() {
        return Mono.defer(() -> Mono.when(List.copyOf(lost.values())));
    }

    /** The object of an actor, which exists or is being created. */
    private final class ActiveObject {

        private final ActorKey actor;
        private volatile @Nullable ActorInstance active;

        /** Shared, because several read-only calls can be the first ones. */
        private volatile Mono<ActorInstance> activation;

        /** @param dueReminder the reminder whose trigger causes the activation; null if something else does */
        ActiveObject(ActorKey actor, @Nullable String dueReminder) {
            this.actor = actor;
            this.activation = Mono.defer(() -> create(dueReminder))
                    .doOnNext(created -> {
                        active = created;
                        activation = Mono.just(created);
                    })
                    .doOnError(error -> objects.remove(actor, this))
                    .cache();
        }

        private Mono<ActorInstance> create(@Nullable String dueReminder) {
            ActorClass type = type(actor);
            List<String> keys = ActorMemory.keys(type);
            Mono<Map<String, StoredValue>> state = keys.isEmpty() ? Mono.empty() : client.getState(actor, keys);
            return state.delayUntil(stored -> environment.contracts().whenCurrent())
                    .defaultIfEmpty(Map.of())
                    .flatMap(stored -> ActorInstance.create(actor, type, stored, dueReminder, codec, environment));
        }

        <T> Mono<T> call(
                ActorInstance current,
                ActorMethod method,
                @Nullable Object[] arguments,
                ActorInstance.Conversion<T> convert) {
            // The object must be replaced before the caller is notified, because the next call may start then.
            return current.call(method, arguments, convert, this::removeLost);
        }

        private void removeLost() {
            if (objects.remove(actor, this)) {
                // Not in the context of the caller whose call has failed.
                Mono<Void> ended = Handoff.leaveThread(DetachedScheduler.INSTANCE)
                        .then(end())
                        .cache();
                lost.put(this, ended);
                ended.doFinally(signal -> lost.remove(this)).subscribe();
            }
        }

        /** Never fails. */
        Mono<Void> end() {
            return activation.flatMap(ActorInstance::end).onErrorResume(error -> {
                LOG.warn("The actor {} was not deactivated completely", actor, error);
                return Mono.empty();
            });
        }
    }
}
