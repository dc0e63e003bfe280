package dev.inlay.internal.job.run;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.StartRate;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** This instance's part of a {@link StartRate}. One job at a time asks for a start, and the others wait behind it. */
final class RateGate {

    /** After so many in a row, the instance asks for the next turn. */
    private static final int MAX_REFUSALS = 3;

    private final String id = RandomIds.uuid();
    private final String method;
    private final Duration interval;
    private final JobRegistry registry;
    private final TimeSource time;
    private final Limiter turns;
    private int granted;
    private int refusals;
    private Instant nextGrant = Instant.MIN;

    RateGate(String method, Duration interval, JobRegistry registry, TimeSource time) {
        this.method = method;
        this.interval = interval;
        this.registry = registry;
        this.time = time;
        this.turns = new Limiter("the starts of " + method, 1, QueueLimit.STANDARD, time.detachedScheduler());
    }

    /**
     * Repeats an attempt until it has a result.
     *
     * @param attempt gets the question whether it may start, to be asked just before the start. Is empty if the answer was no
     */
    Mono<Boolean> pass(Function<Mono<Boolean>, Mono<Boolean>> attempt) {
        return Mono.using(
                () -> turns.permit(0),
                turn -> {
                    Mono<Boolean> mayStart = Mono.defer(this::take).doOnNext(isGranted -> {
                        if (isGranted) {
                            turn.release();
                        }
                    });
                    return turn.acquire()
                            .then(Mono.defer(this::awaitGrant)
                                    .then(Mono.defer(() -> attempt.apply(mayStart)))
                                    .repeatWhenEmpty(again -> again));
                },
                Limiter.Permit::release);
    }

    private synchronized Mono<Void> awaitGrant() {
        Instant now = time.now();
        return granted > 0 || !now.isBefore(nextGrant)
                ? Mono.empty()
                : Mono.delay(Duration.between(now, nextGrant), time.scheduler()).then();
    }

    private synchronized Mono<Boolean> take() {
        Instant now = time.now();
        if (granted > 0 && now.isBefore(nextGrant)) {
            granted--;
            return Mono.just(true);
        }
        return registry.control(ControlCall.TAKE_STARTS, new StartRate(method, interval, id, refusals >= MAX_REFUSALS))
                .map(grant -> accept(grant, now));
    }

    private synchronized boolean accept(StartRate.Grant grant, Instant asked) {
        granted = Math.max(0, grant.starts() - 1);
        nextGrant = asked.plus(grant.untilNext());
        refusals = grant.starts() > 0 ? 0 : refusals + 1;
        return grant.starts() > 0;
    }

    synchronized void reset() {
        granted = 0;
        nextGrant = Instant.MIN;
    }
}
