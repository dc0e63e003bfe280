package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.call.AdmittedCall;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Limits how many reminders and timers run at a time, so that connections and threads remain for the calls that they make.
 *
 * <p>A trigger gets its slot before its turn: otherwise it would block its actor for triggers that have a slot and call it. Only
 * one trigger of an actor asks for a slot at a time, so that a stuck actor holds only one. Thread-safe.
 */
final class TriggerSlots {

    /** An eighth of the connections for actors. */
    static final int OUT_OF_PROCESS = 1024;

    /** A quarter of the threads for methods that block. */
    static final int IN_PROCESS = 250;

    /** The scheduler and the budget of timers limit what waits here. A rejection would use up an attempt of a reminder. */
    private static final QueueLimit UNLIMITED = new QueueLimit(Integer.MAX_VALUE, Long.MAX_VALUE);

    private final TimeSource time;
    private final Limiter outOfProcess;
    private final Limiter inProcess;

    TriggerSlots(TimeSource time) {
        this.time = time;
        this.outOfProcess = limiter(OUT_OF_PROCESS);
        this.inProcess = limiter(IN_PROCESS);
    }

    private Limiter limiter(int slots) {
        return new Limiter("reminders and timers", slots, UNLIMITED, time.detachedScheduler());
    }

    /** Runs a delivery when it has a slot, which is free again at the end of the permit. */
    <T> Mono<T> run(
            ActiveActor actor, ActorKey key, ActorTrigger trigger, Function<RefCountedPermit, Mono<T>> delivery) {
        Limiter slots = actor.host().isInProcess() ? inProcess : outOfProcess;
        Mono<T> inSlot = Mono.deferContextual(subscriber -> {
            AdmittedCall admittedCall = AdmittedCall.of(subscriber);
            // Those with the slots may be waiting for its connection, and the pool limits it anyway.
            return withPermit(admittedCall != null && admittedCall.hasConnection() ? limiter(1) : slots, delivery);
        });
        return withPermit(
                actor.triggerOrder(() -> limiter(1)), first -> actor.host().admit(key, trigger, inSlot));
    }

    private <T> Mono<T> withPermit(Limiter limiter, Function<RefCountedPermit, Mono<T>> task) {
        return Mono.defer(() -> {
            Limiter.Permit permit = limiter.permit(0);
            return Mono.using(
                    () -> new RefCountedPermit(permit::release),
                    shared -> Handoff.fromCaller(permit.acquire(), time.detachedScheduler())
                            .then(Mono.defer(() -> task.apply(shared))),
                    RefCountedPermit::release);
        });
    }
}
