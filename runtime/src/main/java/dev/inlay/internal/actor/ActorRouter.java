package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorMethodNotFoundException;
import dev.inlay.actor.CallTimeoutException;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.actor.ActorApplications.Target;
import dev.inlay.internal.concurrent.LazyRetry;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.RuntimeActorCalls;
import dev.inlay.internal.placement.ActorLocation;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.internal.time.Handoff;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Passes calls and reminders to the instance where the actor is, which may be this one. A call that finds its actor moving is made
 * again when the actor has arrived. Thread-safe.
 */
public final class ActorRouter implements IncomingActorCalls, RuntimeActorCalls {

    private static final Logger LOG = LoggerFactory.getLogger(ActorRouter.class);

    static final String CHAIN_HEADER = "Dapr-Reentrancy-Id";

    /** What a call holds beside its body and its texts, in bytes. */
    private static final int CALL_OVERHEAD = 2048;

    /** The same with a connection. Not less than the APIs count, so that a hot actor reaches its limit before they reach theirs. */
    private static final int API_CALL_OVERHEAD = 10 << 10;

    /** Errors of another instance that keep their code. Dapr's protocol carries only their text. */
    private static final List<ActorError> PASSED_ON =
            List.of(ActorError.CALL_CYCLE, ActorError.CALL_TIMEOUT, ActorError.OVERLOADED);

    /** By this text, Dapr's instances recognize calls that they can make again. */
    private static final String MOVED = "remote actor moved";

    /** With this error, an instance says that the actor does not want a reminder any more. */
    private static final String CANCELLED = "reminder has been canceled";

    /** Dapr's built-in retries, which apply without a resiliency policy. */
    private static final int MAX_RETRIES = 5;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private static final Duration MAX_WAIT_FOR_METHOD = Duration.ofSeconds(30);

    private final Placement placement;
    private final ActorApplications applications;
    private final ActiveActors actors;
    private final NestedCalls nested;
    private final OutgoingActorCalls remote;
    private final ResiliencyPolicies policies;
    private final Telemetry telemetry;
    private final ActorListener listener;
    private final BooleanSupplier canAppear;
    private final TimeSource time;
    private final TriggerSlots slots;
    private final DueReminders dueReminders;
    private final ActorBudget callBudget;
    private final ActorBudget timerBudget = ActorBudget.ofHeap("timers");
    private @Nullable ActorStreams streams;

    /**
     * @param canAppear whether a type that no instance hosts may soon have a host
     * @param ownAppId see {@link ActorApplications}
     */
    public ActorRouter(
            Placement placement,
            ActiveActors actors,
            OutgoingActorCalls remote,
            ResiliencyPolicies policies,
            Telemetry telemetry,
            BooleanSupplier canAppear,
            Function<String, @Nullable String> ownAppId,
            TimeSource time) {
        this(
                placement,
                actors,
                remote,
                policies,
                telemetry,
                canAppear,
                ownAppId,
                time,
                ActorBudget.ofHeap("calls in progress"));
    }

    /** @param callBudget limits the calls in progress, wherever they wait: for a turn, for placement or for another instance */
    ActorRouter(
            Placement placement,
            ActiveActors actors,
            OutgoingActorCalls remote,
            ResiliencyPolicies policies,
            Telemetry telemetry,
            BooleanSupplier canAppear,
            Function<String, @Nullable String> ownAppId,
            TimeSource time,
            ActorBudget callBudget) {
        this.callBudget = callBudget;
        this.slots = new TriggerSlots(time);
        this.dueReminders = new DueReminders(time);
        this.placement = placement;
        this.applications = new ActorApplications(placement, ownAppId);
        this.actors = actors;
        this.nested = new NestedCalls(placement, actors, remote);
        this.remote = remote;
        this.policies = policies;
        this.telemetry = telemetry;
        this.listener = telemetry.actorListener();
        this.canAppear = canAppear;
        this.time = time;
    }

    /** Calls a method of an actor, wherever it is. */
    Mono<InvokeResponse> call(ActorKey actor, InvokeRequest request) {
        Target target = applications.target(actor, request.headers());
        return telemetry.observeActorCall(
                actor.type(),
                actor.id(),
                request,
                traced -> admitted(actor, traced, permit -> withRetries(actor, () -> attempt(target, traced, permit)))
                        .onErrorMap(ActorRouter::failed));
    }

    private Mono<InvokeResponse> attempt(Target target, InvokeRequest request, RefCountedPermit permit) {
        ActorKey actor = target.actor();
        long start = time.nanoTime();
        return routeCall(
                target,
                request,
                permit,
                there -> remote.invoke(there.address(), there.appId(), actor.type(), actor.id(), request)
                        .onErrorResume(
                                PeerException.class,
                                error -> !applications.isForeign(target) && waitsForMethod(actor, request, error, start)
                                        ? nextAttempt().then(Mono.error(ActorMovedException::new))
                                        : Mono.error(error)));
    }

    /**
     * Whether the host lacks a method that this instance has. Then they run different versions, and the actor may soon move to the other
     * one. A method that this instance does not know either may be misspelt, so its call does not wait.
     */
    private boolean waitsForMethod(ActorKey actor, InvokeRequest request, PeerException error, long start) {
        String method = request.actorMethod();
        if (!String.valueOf(error.description()).endsWith(ActorMethodNotFoundException.message(actor, method))
                || !actors.hosts(actor.type())) {
            return false;
        }
        HostedType type = actors.type(actor.type());
        Duration waited = time.since(start);
        Duration callTimeout = type.settings().callTimeout();
        return type.host().hasMethod(actor.type(), method)
                && waited.compareTo(MAX_WAIT_FOR_METHOD) < 0
                && (callTimeout == null || waited.compareTo(callTimeout) < 0);
    }

    private Mono<InvokeResponse> admitted(
            ActorKey actor, InvokeRequest request, Function<RefCountedPermit, Mono<InvokeResponse>> call) {
        return Mono.using(() -> callBudget.permit(actor, bytes(actor, request)), call, RefCountedPermit::release);
    }

    private static long bytes(ActorKey actor, InvokeRequest request) {
        long[] headers = {0};
        request.headers().forEach((name, values) -> {
            for (String value : values) {
                headers[0] += name.length() + value.length();
            }
        });
        return (request.headers().contains("Dapr-API-Call") ? API_CALL_OVERHEAD : CALL_OVERHEAD)
                + headers[0]
                + actor.type().length()
                + actor.id().length()
                + request.method().length()
                + request.query().length()
                + Math.max(0, request.body().length());
    }

    /** Delivers a reminder to an actor, wherever it is. */
    public Mono<ActorHost.TriggerResult> remind(ActorKey actor, ActorTrigger reminder) {
        AtomicBoolean isLocal = new AtomicBoolean();
        Function<BooleanSupplier, Mono<ActorHost.TriggerResult>> here = isHere -> remindHere(actor, reminder, isHere)
                .doOnError(error -> isLocal.set(!(error instanceof ActorMovedException)));
        return withRetries(
                        actor,
                        () -> route(
                                applications.target(actor, MessageHeaders.empty()),
                                () -> null,
                                here,
                                there -> remote.remind(there.address(), there.appId(), message(actor, reminder))
                                        .thenReturn(ActorHost.TriggerResult.CONTINUE)
                                        .onErrorResume(
                                                error -> isReportOfRuntime(error, CANCELLED),
                                                cancelled -> Mono.just(ActorHost.TriggerResult.CANCEL))))
                .doOnSuccess(result -> listener.reminderDelivered(actor.type(), true))
                .doOnError(error -> listener.reminderDelivered(actor.type(), false))
                .onErrorMap(
                        error -> isUndelivered(error, isLocal.get()) ? new UndeliveredException(error) : failed(error));
    }

    /** @param isLocal whether the error may be that of an actor in this process, which has made calls of its own */
    private boolean isUndelivered(Throwable error, boolean isLocal) {
        boolean hasNoHost = error instanceof InlayException known && known.code() == ActorError.NO_ADDRESS;
        return UndeliveredException.isReportedBy(error) || (!isLocal && (hasNoHost || hasNotArrived(error)));
    }

    private static ActorReminder message(ActorKey actor, ActorTrigger reminder) {
        JobData data = reminder.data();
        return new ActorReminder(actor.type(), actor.id(), reminder.name(), data.type(), data.value());
    }

    private static Throwable failed(Throwable error) {
        if (error instanceof InlayException known && known.code() instanceof ActorError) {
            return error;
        }
        if (error instanceof PeerException peer) {
            String text = String.valueOf(peer.description());
            for (ActorError code : PASSED_ON) {
                if (text.startsWith(code.text("", "", "").split(":", 2)[0] + ":")) {
                    return new InlayException(code, text);
                }
            }
        }
        if (error instanceof CallQueue.TooDeepException) {
            return InlayException.of(ActorError.STACK_DEPTH);
        }
        return CallTimeoutException.orOtherFailure(error);
    }

    private <T> Mono<T> withRetries(ActorKey actor, Supplier<Mono<T>> attempt) {
        Policy policy = policies.forActor(actor.type(), actor.id());
        Mono<T> call = policy != Policy.none() || policies.forActiveActor(actor.type()) != Policy.none()
                ? policy.run(attempt)
                : LazyRetry.of(Mono.defer(attempt), Retry.from(this::builtInRetries));
        return time.track(() -> "a call of the actor '" + actor + "'", call);
    }

    static boolean isActivationLost(Throwable error) {
        return error instanceof InlayException known && known.code() == ActorError.ACTIVATION_LOST;
    }

    /** Repeats calls that have certainly not reached an actor, as soon as actors have other locations, and until a dead host is replaced. */
    private Flux<Boolean> builtInRetries(Flux<Retry.RetrySignal> failures) {
        AtomicLong firstFailure = new AtomicLong();
        return failures.concatMap(failure -> {
            if (failure.totalRetries() == 0) {
                firstFailure.set(time.nanoTime());
            }
            boolean isWorthRetry = failure.totalRetries() < MAX_RETRIES
                    || (failure.failure() instanceof PeerException
                            && time.since(firstFailure.get()).compareTo(placement.takeoverTime()) < 0);
            return isWorthRetry && hasNotArrived(failure.failure())
                    ? nextAttempt().thenReturn(true)
                    : Mono.error(failure.failure());
        });
    }

    private Mono<Void> nextAttempt() {
        Mono<Void> changeOrDelay = Mono.firstWithSignal(
                placement.nextChange(), time.pause(RETRY_DELAY).then());
        return Handoff.fromCaller(changeOrDelay, time.detachedScheduler());
    }

    private boolean hasNotArrived(Throwable error) {
        if (error instanceof PeerException failure) {
            return isRefused(failure);
        }
        return error instanceof InlayException known
                && known.code() == ActorError.NO_ADDRESS
                && canAppear.getAsBoolean();
    }

    /** Whether another instance has certainly not passed a call to its actor. */
    static boolean isRefused(PeerException failure) {
        return failure.isRetryable()
                || isReportOfRuntime(failure, MOVED)
                || isReportOfRuntime(failure, ": placement is disseminating");
    }

    /** An actor's own error can end with the same words, as when it passes on the failure of a call that it has made. */
    private static boolean isReportOfRuntime(Throwable failure, String end) {
        String message = String.valueOf(failure.getMessage());
        return message.endsWith(end) && !message.contains("error from actor service: ");
    }

    /** Routes a reminder or timer that was meant for this instance. */
    private <T> Mono<T> routeHere(ActorKey actor, Function<BooleanSupplier, Mono<T>> here) {
        return route(new Target(actor, null), () -> null, here, ActorRouter::refuse);
    }

    private static <T> Mono<T> refuse(ActorLocation elsewhere) {
        return Mono.error(ActorRouter::moved);
    }

    static InlayException moved() {
        return InlayException.of(ActorError.INVOKE, MOVED);
    }

    private Mono<InvokeResponse> routeCall(
            Target target,
            InvokeRequest request,
            RefCountedPermit permit,
            Function<ActorLocation, Mono<InvokeResponse>> there) {
        Function<BooleanSupplier, Mono<InvokeResponse>> here =
                isHere -> callHere(target.actor(), request, isHere, permit);
        return route(target, () -> nested.call(target.actor(), request, here), here, there);
    }

    /**
     * Finds the actor, and calls it there.
     *
     * @param asNested as {@link NestedCalls#call}
     * @param here is called with a condition that is false as soon as the actor may have moved
     */
    private <T> Mono<T> route(
            Target target,
            Supplier<@Nullable Mono<T>> asNested,
            Function<BooleanSupplier, Mono<T>> here,
            Function<ActorLocation, Mono<T>> there) {
        ActorKey actor = target.actor();
        return Mono.defer(() -> {
                    int epoch = placement.epoch();
                    String type = applications.placedType(target);
                    ActorLocation location = placement.find(type, actor.id());
                    boolean isLocal = location != null && location.isLocal();
                    Mono<T> nestedCall = isLocal || applications.isForeign(target) ? null : asNested.get();
                    if (nestedCall != null) {
                        return nestedCall.switchIfEmpty(Mono.defer(() -> routeAgain(epoch)));
                    }
                    if (location == null) {
                        return Handoff.fromCaller(placement.locate(type, actor.id()), time.detachedScheduler())
                                .switchIfEmpty(Mono.error(() -> applications.noHost(target)))
                                .then(Mono.error(ActorMovedException::new));
                    }
                    if (!target.accepts(location)) {
                        return Mono.<T>error(ActorApplications.otherApplication(target, location));
                    }
                    if (isLocal && !actors.hosts(actor.type())) {
                        // The application has just withdrawn the type, and placement does not know it yet.
                        return routeAgain(epoch);
                    }
                    return isLocal ? here.apply(() -> placement.epoch() == epoch) : there.apply(location);
                })
                .onErrorResume(ActorMovedException.class, moved -> route(target, asNested, here, there));
    }

    /** Waits for the next attempt, unless placement has changed since this epoch. */
    private <T> Mono<T> routeAgain(int epoch) {
        Mono<Void> next = nextAttempt();
        return (placement.epoch() == epoch ? next : Mono.<Void>empty()).then(Mono.error(ActorMovedException::new));
    }

    private Mono<InvokeResponse> callHere(
            ActorKey actor, InvokeRequest request, BooleanSupplier isHere, RefCountedPermit permit) {
        // Other instances must not reach other routes of the application.
        Actors.ActorNames.check("actorId", actor.id());
        HostedType type = actors.type(actor.type());
        if (type.host() instanceof RuntimeHost own && own.needsNoTurn(request.method())) {
            return own.stream(actor, request).next();
        }
        // Not for reminders: their slots limit them, and a refusal would use up an attempt.
        actors.checkRoomFor(actor);
        String chain = type.settings().maxCallDepth() == 0 ? null : chainOf(request);
        boolean isReadOnly = type.host().isReadOnly(actor.type(), request.method());
        ActiveActors.Call call = new ActiveActors.Call(
                chain,
                isReadOnly,
                request.method(),
                TurnChain.of(request.headers()),
                policies.forActiveActor(actor.type()),
                permit);
        Mono<InvokeResponse> response = actors.call(
                actor,
                call,
                isHere,
                turn -> turn.actor()
                        .host()
                        .invoke(
                                actor,
                                ActorApplications.withoutChoice(request.withHeaders(turn.addTo(request.headers())))));
        // The caller's time includes the wait for the turn, whose own time starts when it begins.
        Duration limit = type.settings().callTimeout();
        return limit == null
                ? response
                : response.timeout(limit, Mono.error(() -> Turn.timedOut(actor, limit)), time.detachedScheduler());
    }

    /** The first call of a chain gets an id, which the actor adds to the calls that it makes. */
    private static String chainOf(InvokeRequest request) {
        String received = request.headers().first(CHAIN_HEADER);
        return received == null || received.isEmpty() ? RandomIds.uuid() : received;
    }

    /** Creates the timers of an actor of this instance. */
    ActorTimers timers(ActorKey actor) {
        return new ActorTimers(
                (timer, isWithdrawn) -> deliver(actor, ActorTrigger.of(timer), isWithdrawn),
                change -> listener.timersChanged(actor.type(), change),
                actor,
                timerBudget,
                time);
    }

    /** Never fails: errors are logged, and the timer goes on. */
    private Mono<ActorHost.TriggerResult> deliver(ActorKey actor, ActorTrigger timer, BooleanSupplier isWithdrawn) {
        UnaryOperator<Mono<ActorHost.TriggerResult>> unlessWithdrawn =
                delivery -> isWithdrawn.getAsBoolean() ? Mono.just(ActorHost.TriggerResult.CANCEL) : delivery;
        return routeHere(actor, isHere -> triggerHere(actor, timer, isHere, unlessWithdrawn))
                .doOnSuccess(result -> listener.timerDelivered(actor.type(), true))
                .onErrorResume(error -> {
                    listener.timerDelivered(actor.type(), false);
                    LOG.error(
                            "Error executing timer '{}' of actor '{}': {}",
                            timer.name(),
                            actor,
                            ErrorMessages.of(error));
                    return Mono.just(ActorHost.TriggerResult.CONTINUE);
                });
    }

    DueReminders dueReminders() {
        return dueReminders;
    }

    private Mono<ActorHost.TriggerResult> remindHere(ActorKey actor, ActorTrigger reminder, BooleanSupplier isHere) {
        return dueReminders.deliver(
                actor,
                reminder.name(),
                arrival -> triggerHere(actor, reminder, isHere, arrival::unlessChanged)
                        // The next host would not know what the last turn here does to the reminder.
                        .onErrorResume(
                                ActorMovedException.class,
                                moved -> actors.lastTurnEnded(actor)
                                        .then(Mono.defer(() -> arrival.unlessChanged(Mono.error(moved))))));
    }

    /** @param inTurn gets the delivery when the turn begins, and may return another result instead */
    private Mono<ActorHost.TriggerResult> triggerHere(
            ActorKey actor,
            ActorTrigger trigger,
            BooleanSupplier isHere,
            UnaryOperator<Mono<ActorHost.TriggerResult>> inTurn) {
        Actors.ActorNames.check("actorId", actor.id());
        Actors.ActorNames.check("name", trigger.name());
        ActiveActor active = actors.activate(actor);
        String chain = active.settings().maxCallDepth() == 0 ? null : RandomIds.uuid();
        Policy policy = policies.forActiveActor(actor.type());
        String kind = trigger.kind() == ActorTrigger.Kind.REMINDER ? "reminder" : "timer";
        return telemetry
                .observeActorTrigger(
                        actor.type(),
                        actor.id(),
                        kind,
                        trigger.name(),
                        trigger.headers(),
                        traced -> slots.run(
                                active,
                                actor,
                                trigger,
                                slot -> actors.call(
                                        actor,
                                        new ActiveActors.Call(
                                                chain, false, trigger.method(), TurnChain.EMPTY, policy, slot),
                                        isHere,
                                        turn -> inTurn.apply(Mono.defer(() -> turn.actor()
                                                .host()
                                                .trigger(actor, trigger.withHeaders(turn.addTo(traced))))))))
                // Unlike a call, it may be delivered twice.
                .onErrorMap(ActiveActors.CancelledException.class, cancelled -> new ActorMovedException());
    }

    @Override
    public Mono<InvokeResponse> invoke(String type, String id, InvokeRequest request) {
        ActorKey actor = new ActorKey(type, id);
        if (applications.isForeign(ActorApplications.chosen(actor, request.headers()))) {
            // By the caller's table, another application has this address.
            return Mono.error(() -> InlayException.of(ActorError.INVOKE, MOVED));
        }
        return telemetry.observeReceivedActorCall(
                type,
                id,
                request,
                traced -> admitted(
                                actor,
                                traced,
                                permit -> routeCall(new Target(actor, null), traced, permit, ActorRouter::refuse))
                        .onErrorMap(ActorRouter::failed));
    }

    /** Created at its first use, which most applications never have. */
    synchronized ActorStreams streams() {
        if (streams == null) {
            streams = new ActorStreams(placement, actors, remote, time);
        }
        return streams;
    }

    @Override
    public Flux<InvokeResponse> stream(String type, String id, InvokeRequest request) {
        return Flux.defer(() -> streams().serve(new ActorKey(type, id), request))
                .onErrorMap(ActorRouter::failed);
    }

    @Override
    public Mono<Void> remind(ActorReminder reminder, @Nullable AppIdentity sender) {
        return remind(reminder, host -> {
            if (host instanceof RuntimeHost own) {
                own.checkReminderFrom(sender);
            }
        });
    }

    @Override
    public Mono<Void> remind(ActorReminder reminder) {
        return remind(reminder, host -> {});
    }

    private Mono<Void> remind(ActorReminder reminder, Consumer<ActorHost> check) {
        ActorKey actor = new ActorKey(reminder.type(), reminder.id());
        ActorTrigger trigger =
                ActorTrigger.reminder(reminder.name(), new JobData(reminder.dataType(), reminder.data()));
        return routeHere(actor, isHere -> {
                    check.accept(actors.type(actor.type()).host());
                    return remindHere(actor, trigger, isHere);
                })
                .onErrorMap(ActorRouter::failed)
                .flatMap(result -> result == ActorHost.TriggerResult.CANCEL
                        ? Mono.error(new IllegalStateException(CANCELLED))
                        : Mono.empty());
    }
}
