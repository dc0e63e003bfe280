package dev.inlay.component.kafka.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;

/**
 * Passes items to a scheduler in batches, in their order and one at a time. Flushes when the batch reaches the previous in-flight count,
 * because callers tend to come back when their items are done, or after the linger time. A single caller never waits.
 *
 * <p>Its owner limits the bytes in flight. Thread-safe.
 */
final class AdaptiveBatcher<T> {

    private final Scheduler scheduler;
    private final Duration linger;
    private final Consumer<T> receiver;

    /** Flushes that are due. One thread runs them in a loop, so that batches stay in order on a scheduler with several threads. */
    private final AtomicInteger flushes = new AtomicInteger();

    private List<T> batch = new ArrayList<>();
    private Disposable timer = Disposables.disposed();
    private long inFlight;
    private long expected = 1;

    /** @param linger how long the first item of a batch waits for the others; with zero, a batch is what arrives until it is taken */
    AdaptiveBatcher(Scheduler scheduler, Duration linger, Consumer<T> receiver) {
        this.scheduler = scheduler;
        this.linger = linger;
        this.receiver = receiver;
    }

    /** With a linger time, must be followed by one call of {@link #done}, unless it throws. */
    synchronized void add(T item) {
        batch.add(item);
        inFlight++;
        try {
            if (batch.size() == expected) {
                scheduler.schedule(this::flush);
                timer.dispose();
            } else if (batch.size() == 1) {
                timer = scheduler.schedule(this::flush, linger.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (RejectedExecutionException closed) {
            batch.remove(batch.size() - 1);
            inFlight--;
            throw closed;
        }
    }

    synchronized void done() {
        inFlight--;
    }

    private void flush() {
        if (flushes.getAndIncrement() == 0) {
            do {
                pass(take());
            } while (flushes.decrementAndGet() > 0);
        }
    }

    private void pass(List<T> items) {
        for (T item : items) {
            try {
                receiver.accept(item);
            } catch (RuntimeException | Error e) {
                // Otherwise the rest would be lost.
                Operators.onErrorDropped(e, Context.empty());
            }
        }
    }

    private synchronized List<T> take() {
        // Disposing of a timer that has begun interrupts it, which must not reach the receiver.
        timer = Disposables.disposed();
        var unused = Thread.interrupted();
        if (batch.isEmpty()) {
            return List.of();
        }
        List<T> taken = batch;
        batch = new ArrayList<>();
        expected = linger.isZero() ? 1 : inFlight;
        return taken;
    }
}
