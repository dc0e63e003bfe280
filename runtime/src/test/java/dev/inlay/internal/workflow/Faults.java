package dev.inlay.internal.workflow;

import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The network between one process and everything else, in virtual time. It loses requests and replies, and the process can pause or die. */
final class Faults {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final Random random;
    private final VirtualTimeScheduler clock;
    private final IntSupplier loss;
    private boolean isDead;
    private long pausedUntilMillis;

    /** @param loss the percentage of calls that fail */
    Faults(Random random, VirtualTimeScheduler clock, IntSupplier loss) {
        this.random = random;
        this.clock = clock;
        this.loss = loss;
    }

    void kill() {
        isDead = true;
    }

    boolean isDead() {
        return isDead;
    }

    void pause(Duration duration) {
        pausedUntilMillis = clock.now(TimeUnit.MILLISECONDS) + duration.toMillis();
    }

    /** A call of this process. If it fails, it may have been executed, or may be much later. */
    <T> Mono<T> call(Supplier<Mono<T>> request, Supplier<? extends RuntimeException> noReply) {
        return latency().then(Mono.defer(() -> {
            if (random.nextInt(100) >= loss.getAsInt()) {
                return Mono.defer(request)
                        .materialize()
                        .delayUntil(reply -> latency())
                        .dematerialize();
            }
            if (random.nextBoolean()) {
                int late = random.nextInt(random.nextBoolean() ? 100 : 20_000);
                clock.schedule(() -> Mono.defer(request).onErrorComplete().subscribe(), late, TimeUnit.MILLISECONDS);
            }
            return Mono.delay(TIMEOUT, clock).then(Mono.error(noReply));
        }));
    }

    /** Lasts while the process is paused, and for ever when it is dead. */
    Mono<Void> latency() {
        return Mono.defer(() -> {
                    long paused = Math.max(0, pausedUntilMillis - clock.now(TimeUnit.MILLISECONDS));
                    return Mono.delay(Duration.ofMillis(paused).plusNanos(100_000 + random.nextInt(2_000_000)), clock);
                })
                .then(Mono.defer(() -> isDead ? Mono.never() : Mono.empty()));
    }
}
