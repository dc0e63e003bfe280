package dev.inlay.internal.call;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.time.InterruptibleCall;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Runs code on an executor of the application, which may reject a task or drop it without a word. Neither costs the work an attempt. */
final class ExecutorCall {

    /** Growing, so that a task in a long queue gets its turn before it is submitted again. */
    private static final Backoff PATIENCE = new Backoff(Duration.ofMinutes(1), Duration.ofDays(1), 4);

    private static final Duration AFTER_REJECTION = Duration.ofMillis(200);

    private ExecutorCall() {}

    /** @param threads submit the task, because an executor may block its caller, or run the task on that thread */
    static Mono<Object> on(Scheduler executor, Scheduler threads, TimeSource time, Callable<@Nullable Object> code) {
        AtomicInteger drops = new AtomicInteger();
        Mono<Optional<Object>> attempt = Mono.defer(() -> {
            // Set by whoever is first: the task when it starts, or the decision to submit it again.
            AtomicBoolean isDecided = new AtomicBoolean();
            Mono<Optional<Object>> dropped = Mono.delay(PATIENCE.after(drops.get() + 1), time.scheduler())
                    .flatMap(late ->
                            isDecided.getAndSet(true) ? Mono.never() : Mono.fromRunnable(drops::incrementAndGet));
            Mono<Optional<Object>> submitted = InterruptibleCall.on(
                            executor, () -> isDecided.getAndSet(true) ? null : Optional.ofNullable(code.call()))
                    .subscribeOn(threads)
                    .map(result -> ((Optional<?>) result).map(Object.class::cast))
                    .onErrorResume(
                            error -> error instanceof RejectedExecutionException
                                    && !threads.isDisposed()
                                    && !isDecided.getAndSet(true),
                            rejected -> Mono.delay(AFTER_REJECTION, time.scheduler())
                                    .then(Mono.empty()));
            return Mono.firstWithSignal(dropped, submitted);
        });
        return attempt.repeatWhenEmpty(again -> again).flatMap(Mono::justOrEmpty);
    }
}
