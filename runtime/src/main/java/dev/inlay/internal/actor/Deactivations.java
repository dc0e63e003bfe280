package dev.inlay.internal.actor;

import dev.inlay.internal.actor.ActiveActors.CancelledException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;

/** Deactivates actors: drains their calls, tells the application, and cleans up. Thread-safe. */
final class Deactivations {

    private static final Logger LOG = LoggerFactory.getLogger(Deactivations.class);

    /** For the application's own work when an actor is deactivated. */
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** How many actors the application deactivates at a time. With all at once, an application with many actors would time out. */
    private static final int MAX_CONCURRENCY = 128;

    private static final Duration STAY_CHECK_INTERVAL = Duration.ofMillis(250);

    private final Consumer<ActiveActor> onEnd;
    private final ActorListener listener;
    private final TimeSource time;
    private volatile Function<ActiveActor, Mono<Void>> cleanUp = ended -> Mono.empty();

    /** @param onEnd is called for each deactivated actor, before the calls that wait for its end go on */
    Deactivations(Consumer<ActiveActor> onEnd, ActorListener listener, TimeSource time) {
        this.onEnd = onEnd;
        this.listener = listener;
        this.time = time;
    }

    /** Sets the last step of each deactivation, which must not fail. */
    void cleanUpWith(Function<ActiveActor, Mono<Void>> step) {
        cleanUp = step;
    }

    /**
     * Closes actors at once, and deactivates them when their calls in progress have ended. Calls are cancelled at the drain timeout
     * of the actor's type.
     */
    void begin(List<ActiveActor> ending) {
        begin(ending, actor -> actor.settings().drainTimeout(), actor -> false, CancelledException::drainTimeout);
    }

    /**
     * @param drainTimeout is called once for each actor that is not being deactivated already
     * @param mayStay whether the calls of an actor may continue although its drain timeout has passed; asked repeatedly
     * @param cancellation fails the calls that take longer
     */
    void begin(
            List<ActiveActor> ending,
            Function<ActiveActor, Duration> drainTimeout,
            Predicate<ActiveActor> mayStay,
            Supplier<CancelledException> cancellation) {
        Flux<ActiveActor> drained = Flux.create(sink -> forAll(
                        ending,
                        actor -> Mono.defer(() -> actor.beginDeactivation()
                                ? drain(
                                                actor,
                                                deadline(drainTimeout.apply(actor), () -> mayStay.test(actor)),
                                                cancellation)
                                        .doOnSuccess(ended -> endOrQueue(actor, sink))
                                : Mono.empty()))
                .subscribe(null, sink::error, sink::complete));
        drained.flatMap(this::endOnce, MAX_CONCURRENCY).subscribe();
    }

    /** A call waits for the end of this actor, which then does not queue behind the others, which can be many. */
    void expedite(ActiveActor actor) {
        if (actor.awaited()) {
            endOnce(actor).subscribe();
        }
    }

    /** Subscribes for all items at once. A {@code flatMap} would go through all that remain whenever one of them ends. */
    static <T> Mono<Void> forAll(Collection<T> items, Function<T, Mono<Void>> work) {
        return Mono.defer(() -> Mono.when(items.stream().map(work).toList()));
    }

    private void endOrQueue(ActiveActor actor, FluxSink<ActiveActor> queue) {
        if (actor.drained()) {
            endOnce(actor).subscribe();
        } else {
            queue.next(actor);
        }
    }

    private Mono<Long> deadline(Duration drainTimeout, BooleanSupplier mayStay) {
        return Mono.delay(drainTimeout, time.scheduler())
                .flatMap(passed -> mayStay.getAsBoolean()
                        ? Mono.delay(STAY_CHECK_INTERVAL, time.scheduler())
                                .repeat(mayStay)
                                .last()
                        : Mono.just(passed));
    }

    private Mono<Void> drain(ActiveActor actor, Mono<Long> deadline, Supplier<CancelledException> cancellation) {
        actor.closeTimers();
        Mono<Void> callsEnd = actor.calls().close();
        actor.releaseHold();
        return callsEnd.timeout(deadline, Mono.defer(() -> {
            actor.cancelCalls(cancellation.get());
            return callsEnd;
        }));
    }

    private Mono<Void> endOnce(ActiveActor actor) {
        if (!actor.claimEnd()) {
            return Mono.empty();
        }
        // This is the thread of the last caller, or of one whose call has failed.
        return Handoff.leaveThread(time.detachedScheduler())
                .then(time.track(
                        () -> "the deactivation of the actor '" + actor.key() + "'",
                        Mono.defer(() -> actor.host().deactivate(actor.key()))))
                .timeout(TIMEOUT, time.scheduler())
                .doOnSuccess(done -> listener.actorDeactivated(actor.key().type(), true))
                .onErrorResume(error -> {
                    listener.actorDeactivated(actor.key().type(), false);
                    LOG.warn("Failed to deactivate actor '{}': {}", actor.key(), ErrorMessages.of(error));
                    return Mono.empty();
                })
                .then(Mono.defer(() -> cleanUp.apply(actor)))
                .doFinally(signal -> {
                    onEnd.accept(actor);
                    actor.ended();
                });
    }
}
