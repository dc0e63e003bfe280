package dev.inlay.internal.actor;

import static dev.inlay.internal.actor.Deactivations.forAll;

import dev.inlay.actor.ActorKey;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The actors that are active in this instance. A call activates its actor; idle actors are deactivated, and others evicted if memory is short.
 *
 * <p>Invariant: of each actor there is at most one activation here, and the next one begins only when the previous one is
 * deactivated. Thread-safe.
 */
public final class ActiveActors {

    private static final Logger LOG = LoggerFactory.getLogger(ActiveActors.class);

    /**
     * How long placement waits for the application's own work, unless calls take longer. Half of the time after which the
     * connection would be closed and all actors would move.
     */
    private final Duration moveTimeout;

    private final Function<String, @Nullable HostedType> types;
    private final ActorListener listener;
    private final TimeSource time;
    private final Map<ActorKey, ActiveActor> actors = new ConcurrentHashMap<>();
    private final RunningTurns turns;
    private final Deactivations deactivations;
    private final IdleCheck idleCheck;
    private final Eviction eviction;

    /**
     * A call of an actor.
     *
     * @param chain identifies the chain of calls that it belongs to; null for none
     * @param isReadOnly whether it can run beside other read-only calls
     * @param name the method, reminder or timer
     * @param callers the turns that wait for it
     * @param policy has the timeout of a resiliency policy, if there is one
     * @param permit is held until the application has finished the turn; null for none
     */
    record Call(
            @Nullable String chain,
            boolean isReadOnly,
            String name,
            TurnChain callers,
            Policy policy,
            @Nullable RefCountedPermit permit) {

        /** Of the runtime itself. */
        static final Call TRIGGER = new Call(null, false, "", TurnChain.EMPTY, Policy.none(), null);
    }

    /** A call in progress was cancelled because its actor is deactivated. It may have been executed, so it is not made again. */
    static final class CancelledException extends RuntimeException {

        private static final long serialVersionUID = 1;

        private CancelledException(String cause) {
            super("the call was cancelled, because " + cause, null, false, false);
        }

        static CancelledException drainTimeout() {
            return new CancelledException("its actor is moving and it took longer than the drain timeout"
                    + " (cure: a longer inlay.actors.drain-timeout, or drainOngoingCallTimeout beside a sidecar)");
        }

        static CancelledException placementLost() {
            return new CancelledException(
                    "the instance of its actor has lost its lease in the cluster, or its connection to placement"
                            + " (cure: see the log of that instance, and repeat the call if the method is idempotent)");
        }

        static CancelledException placementRestart(Duration timeout) {
            return new CancelledException(
                    "it has not ended within " + Durations.format(timeout) + " of a restart of the placement service"
                            + " (cure: repeat the call if the method is idempotent)");
        }

        static CancelledException shutdown() {
            return new CancelledException("the instance of its actor is shutting down, and the grace period is over"
                    + " (cure: a longer inlay.shutdown-grace)");
        }
    }

    /** @param types returns the type with this name; null if this instance does not host it */
    ActiveActors(Function<String, @Nullable HostedType> types, ActorListener listener, TimeSource time) {
        this(types, listener, HostedTypes.PLACEMENT_TIMEOUT, Eviction.defaultBudget(), time);
    }

    /** @param budget for the footprints of all actors, in bytes */
    public ActiveActors(
            Function<String, @Nullable HostedType> types,
            ActorListener listener,
            Duration placementTimeout,
            long budget,
            TimeSource time) {
        this.moveTimeout = placementTimeout.dividedBy(2);
        this.types = types;
        this.listener = listener;
        this.time = time;
        this.turns = new RunningTurns(listener, time);
        this.deactivations = new Deactivations(ended -> actors.remove(ended.key(), ended), listener, time);
        this.idleCheck = new IdleCheck(actors.values(), deactivations, time);
        this.eviction = new Eviction(budget, actors.values(), deactivations, time);
    }

    /**
     * Makes a call when it is its turn. Fails with {@link ActorMovedException} if it was not made because the actor moves away.
     * A cancellation removes a waiting call; a {@link Turn} that has begun continues.
     *
     * @param isHere whether the actor still belongs to this instance. Checked when its deactivation would wait for this call
     */
    <T> Mono<T> call(ActorKey key, Call call, BooleanSupplier isHere, Function<Turn, Mono<T>> body) {
        return Mono.defer(() -> {
            ActiveActor actor = activate(key);
            HostedType current = types.apply(key.type());
            if (current != null && current.host() != actor.host()) {
                // The application has connected again, and does not know the actor.
                deactivations.begin(List.of(actor));
                return movedAfterEnd(actor);
            }
            CallQueue.Call place;
            try {
                place = actor.calls().enter(call.chain(), call.isReadOnly());
            } catch (CallQueue.ClosedException e) {
                // The deactivation waits for the running turn, so a call of that turn must not wait for the
                // deactivation.
                String cycle = cycle(actor, call.callers());
                return cycle == null
                        ? movedAfterEnd(actor)
                        : Mono.error(InlayException.of(ActorError.CALL_CYCLE, cycle));
            }
            if (!isHere.getAsBoolean()) {
                place.end();
                return Mono.error(new ActorMovedException());
            }
            Mono<Void> start = place.start();
            String cycle = start == null ? null : cycle(actor, call.callers());
            if (cycle != null) {
                place.end();
                return Mono.error(InlayException.of(ActorError.CALL_CYCLE, cycle));
            }
            Turn turn = new Turn(actor, call, place, turns, time);
            Mono<T> execution = turn.run(body, () -> deactivate(actor).subscribe());
            return (start == null ? execution : awaitTurn(actor, call, start).then(execution))
                    .doFinally(signal -> {
                        turn.callerLeft();
                        eviction.evictIfNeeded();
                    })
                    .onErrorResume(ActiveActors::isCancellation, this::failDetached);
        });
    }

    /** Describes the calls from a running turn of the actor back to it; null if none of its turns is among the callers. */
    static @Nullable String cycle(ActiveActor actor, TurnChain callers) {
        for (int i = 0; i < callers.links().size(); i++) {
            if (actor.turn(callers.links().get(i).turnId()) != null) {
                return callers.describe(i, actor.key());
            }
        }
        return null;
    }

    private <T> Mono<T> movedAfterEnd(ActiveActor actor) {
        deactivations.expedite(actor);
        return Handoff.fromCaller(actor.end(), time.detachedScheduler()).then(Mono.error(ActorMovedException::new));
    }

    /** Completes when the turns of an actor that is being deactivated are over; at once for any other actor. */
    Mono<Void> lastTurnEnded(ActorKey key) {
        ActiveActor actor = actors.get(key);
        return actor != null && actor.isEnding() && actor.hasTurns()
                ? Handoff.fromCaller(actor.calls().close(), time.detachedScheduler())
                : Mono.empty();
    }

    /** The turn is given on the thread of the previous caller. */
    private Mono<Void> awaitTurn(ActiveActor actor, Call call, Mono<Void> start) {
        // The timeout of a policy has not freed the actor, so it must end the wait, too.
        Mono<Void> limited = actor.isHeld() ? call.policy().run(() -> start) : start;
        return Handoff.fromCaller(counted(actor.key().type(), limited), time.detachedScheduler())
                .onErrorMap(CallQueue.ClosedException.class, closed -> new ActorMovedException())
                // The deactivation may have begun while the call was changing threads.
                .then(Mono.defer(() -> actor.isEnding() ? Mono.error(new ActorMovedException()) : Mono.empty()));
    }

    /** Such an error reaches all calls in progress on the thread of whoever has caused it. */
    private static boolean isCancellation(Throwable error) {
        return error instanceof CancelledException || ActorRouter.isActivationLost(error);
    }

    private <T> Mono<T> failDetached(Throwable error) {
        return Handoff.leaveThread(time.detachedScheduler()).then(Mono.error(error));
    }

    private Mono<Void> counted(String type, Mono<Void> start) {
        return Mono.using(
                () -> {
                    listener.waitingCallsChanged(type, 1);
                    return type;
                },
                waiting -> start,
                waiting -> listener.waitingCallsChanged(type, -1));
    }

    /** Sets the last step of each deactivation, which must not fail. */
    void afterDeactivation(Function<ActiveActor, Mono<Void>> step) {
        deactivations.cleanUpWith(step);
    }

    /** The actors that are active now. */
    List<ActiveActor> all() {
        return List.copyOf(actors.values());
    }

    /** Whether this instance hosts the type. */
    boolean hosts(String type) {
        return types.apply(type) != null;
    }

    /**
     * The type with this name.
     *
     * @throws ActorMovedException if this instance does not host it any more
     */
    HostedType type(String name) {
        HostedType type = types.apply(name);
        if (type == null) {
            throw new ActorMovedException();
        }
        return type;
    }

    /** Fails with {@link ActorError#OVERLOADED} if the actor is not active, and there is no memory for it. */
    void checkRoomFor(ActorKey key) {
        if (!actors.containsKey(key)) {
            eviction.checkRoomFor(key);
        }
    }

    /** The active actor, which is activated if necessary. */
    ActiveActor activate(ActorKey key) {
        ActiveActor active = actors.get(key);
        if (active != null) {
            return active;
        }
        HostedType type = type(key.type());
        idleCheck.checkIn(type.settings().idleTimeout().toNanos());
        eviction.evictIfNeeded();
        return actors.computeIfAbsent(key, absent -> {
            ActiveActor created = new ActiveActor(absent, type, eviction.count(absent, type.host()), time.nanoTime());
            Mono<Void> earlierTurn = turns.holdOn(absent);
            if (earlierTurn != null) {
                created.holdUntil(earlierTurn);
            }
            return created;
        });
    }

    /** Whether the application still works on a turn of this actor that was given up. */
    boolean isHeld(ActorKey key) {
        return turns.holdOn(key) != null;
    }

    /** The turns that are stuck, the oldest first. */
    List<StuckTurn> stuckTurns() {
        return turns.stuck();
    }

    /** Deactivates all actors as if they were idle, and for some rounds those that this activates. Never fails. */
    public Mono<Void> deactivateAll() {
        return Mono.defer(() -> deactivate(all()))
                .repeat(10, () -> !actors.isEmpty())
                .then();
    }

    /** The active actor; null if it is not active here. */
    @Nullable ActiveActor find(ActorKey key) {
        return actors.get(key);
    }

    /** The actors that are being deactivated. */
    Stream<ActorKey> ending() {
        return actors.values().stream().filter(ActiveActor::isEnding).map(ActiveActor::key);
    }

    /** The number of active actors of a type. */
    int count(String type) {
        return (int)
                actors.keySet().stream().filter(key -> key.type().equals(type)).count();
    }

    /**
     * Deactivates the actors that belong to other instances. Completes when their calls have ended and they are deactivated, or
     * {@link #moveTimeout} is over. Never fails.
     *
     * @param mayStay whether placement waits for an actor, so that its drain timeout does not apply
     */
    Mono<Void> deactivateMoved(Predicate<ActorKey> hasMoved, Predicate<ActiveActor> mayStay) {
        return Mono.defer(() -> deactivateMoved(
                actors.values().stream()
                        .filter(actor -> hasMoved.test(actor.key()))
                        .toList(),
                mayStay));
    }

    /** Deactivates all actors at once, because other instances may run them already. Cancels their calls. Never fails. */
    Mono<Void> cancelAll() {
        return Mono.defer(() -> {
            List<ActiveActor> all = all();
            // First closed, so that waiting calls are not cancelled, but made where the actor is then.
            Mono<Void> moved = deactivateMoved(all, actor -> false);
            all.forEach(actor -> actor.cancelCalls(CancelledException.placementLost()));
            return moved;
        });
    }

    /**
     * Cancels the calls of the application's actors in this process. Completes when they are deactivated. Never fails.
     *
     * @param before is run first, if there is such an actor
     */
    public Mono<Void> cancelInProcess(Runnable before) {
        return Mono.defer(() -> {
            List<ActiveActor> own = all().stream()
                    .filter(actor -> actor.host().isInProcess()
                            && !InternalActorTypes.contains(actor.key().type()))
                    .toList();
            if (own.isEmpty()) {
                return Mono.empty();
            }
            before.run();
            Mono<Void> ended = deactivate(own);
            own.forEach(actor -> actor.cancelCalls(CancelledException.shutdown()));
            return ended;
        });
    }

    private Mono<Void> deactivateMoved(List<ActiveActor> moved, Predicate<ActiveActor> mayStay) {
        deactivations.begin(
                moved,
                actor -> {
                    listener.actorMoved(actor.key().type());
                    return actor.settings().drainTimeout();
                },
                mayStay,
                CancelledException::drainTimeout);
        Mono<Void> end = forAll(moved, ActiveActor::end);
        Mono<Void> callsEnd = forAll(moved, actor -> actor.calls().close());
        Mono<Long> delay = Mono.delay(moveTimeout, time.scheduler());
        // A long turn must not use up the time for the deactivation, or that would overlap with the next activation.
        Mono<Long> afterCalls = Mono.defer(() -> moved.stream().anyMatch(mayStay) ? delay : Mono.empty());
        Mono<Void> timeout = Mono.when(callsEnd.then(afterCalls), delay)
                .doOnSuccess(
                        late -> LOG.warn(
                                "The application is still deactivating actors that have moved. Other instances may start them now"));
        return Mono.firstWithSignal(end, timeout);
    }

    /**
     * Deactivates an actor when its calls in progress have ended. They are cancelled if they take longer than the type allows.
     * Never fails.
     */
    Mono<Void> deactivate(ActiveActor actor) {
        return Mono.defer(() -> deactivate(List.of(actor)));
    }

    /** The deactivation begins immediately, and goes on if nobody waits for the result. */
    private Mono<Void> deactivate(List<ActiveActor> ending) {
        deactivations.begin(ending);
        return forAll(ending, ActiveActor::end);
    }

    /** Deactivates each actor when its calls in progress have ended. They have this time while placement restarts. */
    public void deactivateAll(Duration timeout) {
        deactivations.begin(
                all(), actor -> timeout, actor -> false, () -> CancelledException.placementRestart(timeout));
    }

    /** Completes when the calls have ended that run or wait now. Later calls are still made. Never fails. */
    public Mono<Void> callsEnded() {
        return forAll(
                actors.keySet(),
                key -> call(key, Call.TRIGGER, () -> true, actor -> Mono.<Void>empty())
                        .onErrorComplete());
    }

    /** Completes when the actors that are being deactivated have ended, however long that takes. Never fails. */
    public Mono<Void> ended() {
        return forAll(actors.values(), actor -> actor.isEnding() ? actor.end() : Mono.empty());
    }

    /** Stops the check for idle actors, and the turns that are left. */
    public void close() {
        idleCheck.close();
        turns.close();
    }
}
