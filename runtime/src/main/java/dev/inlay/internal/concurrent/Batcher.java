package dev.inlay.internal.concurrent;

import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.Handoff;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;

/**
 * Writes items in batches, one batch at a time: what arrives during a write makes the next batch. So a single item is written at once,
 * and batches grow with the load. Thread-safe.
 *
 * <ul>
 *   <li><b>Order.</b> Items are written in the order of their subscription. Their results may arrive in another order.
 *   <li><b>Failure.</b> A failed write fails the items of its batch and no others. After a {@link RolledBackException} they are retried
 *       one by one, before any later item. No failure, not even an {@link Error}, leaves a subscriber without a result.
 *   <li><b>Cancellation.</b> An item is written even if its subscriber cancels, unless {@link Builder#skipCancelled} is set.
 *   <li><b>Limits.</b> An item that exceeds the {@link QueueLimit} fails with {@link RejectedExecutionException}, and is not written.
 *   <li><b>Close.</b> Accepted items are written. Later ones fail with {@link RejectedExecutionException}.
 *   <li><b>Threads.</b> A result never arrives on a thread that may have the context of another caller; see {@link Handoff#fromIo}.
 * </ul>
 */
public final class Batcher<T> {

    /** Writes a batch. It keeps results of single items in those items. */
    @FunctionalInterface
    public interface Writer<T> {

        /** May block if the batcher has an executor whose threads may. The batch is never empty. */
        Mono<Void> write(List<T> batch) throws Exception;
    }

    private final Writer<T> writer;
    private final ToLongFunction<T> sizeOf;
    private final int maxCount;
    private final long maxBytes;
    private final Executor executor;
    private final Scheduler results;
    private final boolean skipsCancelled;

    /** Writes that have to be started. One thread starts them in a loop, so that those that end at once do not nest. */
    private final AtomicInteger starts = new AtomicInteger();

    private final BoundedQueue<Entry<T>> queue;
    private final Queue<Entry<T>> retries = new ArrayDeque<>();
    private boolean isWriting;
    private boolean isHeld;

    private Batcher(Builder<T> builder) {
        this.writer = builder.writer;
        this.sizeOf = builder.sizeOf;
        this.maxCount = builder.maxCount;
        this.maxBytes = builder.maxBytes;
        this.executor = builder.executor;
        this.results = builder.results;
        this.skipsCancelled = builder.skipsCancelled;
        this.queue = new BoundedQueue<>(builder.name, builder.limit);
    }

    /**
     * @param name what is written to, for error messages
     * @param sizeOf the size of an item in bytes
     */
    public static <T> Builder<T> builder(String name, ToLongFunction<T> sizeOf, Writer<T> writer) {
        return new Builder<>(name, sizeOf, writer);
    }

    /** Completes when the item has been written. */
    public Mono<Void> add(T item) {
        return handedOff(Mono.create(sink -> {
            Entry<T> entry = new Entry<>(item, sizeOf.applyAsLong(item), sink);
            RejectedExecutionException rejection;
            synchronized (this) {
                rejection = queue.offer(entry);
            }
            if (rejection != null) {
                sink.error(rejection);
                return;
            }
            if (skipsCancelled) {
                sink.onCancel(() -> remove(entry));
            }
            startIfIdle();
        }));
    }

    private synchronized void remove(Entry<T> entry) {
        if (!retries.remove(entry)) {
            queue.remove(entry);
        }
    }

    /** Completes when every item that was added before has been written or has failed. Ends a {@link #hold}. Never fails. */
    public Mono<Void> flush() {
        return handedOff(Mono.create(sink -> {
            boolean isDone;
            synchronized (this) {
                isHeld = false;
                isDone = !isWriting && !hasWork();
                if (!isDone) {
                    queue.add(new Entry<>(null, 0, sink));
                }
            }
            if (isDone) {
                sink.success();
            } else {
                startIfIdle();
            }
        }));
    }

    /** Starts no write until {@link #resume}, for a caller who knows that more items are about to arrive. */
    public synchronized void hold() {
        isHeld = !queue.isClosed();
    }

    /** Like {@link #flush}, but does not wait for the write in progress if no item is waiting. */
    public Mono<Void> resume() {
        return Mono.defer(() -> {
            synchronized (this) {
                isHeld = false;
                return hasWork() ? flush() : Mono.empty();
            }
        });
    }

    /** Rejects further items, and completes when the accepted ones have been written or have failed. */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            synchronized (this) {
                queue.close();
            }
            return flush();
        });
    }

    private Mono<Void> handedOff(Mono<Void> result) {
        return Handoff.fromIo(result, results);
    }

    private boolean hasWork() {
        return !queue.isEmpty() || !retries.isEmpty();
    }

    private void startIfIdle() {
        synchronized (this) {
            if (isWriting || isHeld || !hasWork()) {
                return;
            }
            isWriting = true;
        }
        if (starts.getAndIncrement() == 0) {
            do {
                start();
            } while (starts.decrementAndGet() > 0);
        }
    }

    private void start() {
        try {
            // The batch is taken when its turn has come, so that it has what arrives until then.
            executor.execute(() -> write(take()));
        } catch (RuntimeException | Error e) {
            end(take(), e instanceof RejectedExecutionException ? queue.closed().initCause(e) : e);
        }
    }

    private synchronized List<Entry<T>> take() {
        Entry<T> retry = retries.poll();
        if (retry != null) {
            return List.of(retry);
        }
        List<Entry<T>> batch = new ArrayList<>();
        long bytes = 0;
        Entry<T> next;
        while (batch.size() < maxCount && bytes < maxBytes && (next = queue.poll()) != null) {
            batch.add(next);
            bytes += next.bytes;
        }
        return batch;
    }

    private void write(List<Entry<T>> batch) {
        // Reactor throws some errors at the subscribing thread, possibly after it has signalled the end.
        AtomicBoolean hasEnded = new AtomicBoolean();
        try {
            List<T> items = new ArrayList<>(batch.size());
            for (Entry<T> entry : batch) {
                if (entry.item != null) {
                    items.add(entry.item);
                }
            }
            Mono<Void> written = items.isEmpty() ? Mono.empty() : writer.write(items);
            written.subscribe(null, error -> endOnce(hasEnded, batch, error), () -> endOnce(hasEnded, batch, null));
        } catch (Exception | Error e) {
            endOnce(hasEnded, batch, e);
        }
    }

    private void endOnce(AtomicBoolean hasEnded, List<Entry<T>> batch, @Nullable Throwable failure) {
        if (hasEnded.compareAndSet(false, true)) {
            end(batch, failure);
        }
    }

    private void end(List<Entry<T>> batch, @Nullable Throwable failure) {
        boolean isRetried = failure instanceof RolledBackException
                && batch.stream().filter(entry -> entry.item != null).count() > 1;
        synchronized (this) {
            isWriting = false;
            if (isRetried) {
                retries.addAll(batch);
            }
        }
        // The next write is under way while the subscribers run.
        startIfIdle();
        if (!isRetried) {
            Throwable reported = failure == null ? null : reported(failure);
            for (Entry<T> entry : batch) {
                Signals.complete(entry.sink, entry.item == null ? null : reported);
            }
        }
    }

    private static Throwable reported(Throwable failure) {
        if (failure instanceof RolledBackException) {
            return Objects.requireNonNull(failure.getCause());
        }
        // Reactor's operators throw errors instead of passing them on.
        return failure instanceof Error ? new ExecutionException(failure) : failure;
    }

    /** An item, or without one the place of a flush. */
    private static final class Entry<T> implements BoundedQueue.Sized {

        private final @Nullable T item;
        private final long bytes;
        private final MonoSink<Void> sink;

        Entry(@Nullable T item, long bytes, MonoSink<Void> sink) {
            this.item = item;
            this.bytes = bytes;
            this.sink = sink;
        }

        @Override
        public long bytes() {
            return bytes;
        }
    }

    /** The settings of a batcher. */
    public static final class Builder<T> {

        private final String name;
        private final ToLongFunction<T> sizeOf;
        private final Writer<T> writer;
        private int maxCount = 1 << 16;
        private long maxBytes = 16 << 20;
        private QueueLimit limit = QueueLimit.STANDARD;
        private Executor executor = Runnable::run;
        private Scheduler results = DetachedScheduler.INSTANCE;
        private boolean skipsCancelled;

        private Builder(String name, ToLongFunction<T> sizeOf, Writer<T> writer) {
            this.name = name;
            this.sizeOf = sizeOf;
            this.writer = writer;
        }

        /** The maximum number of items in a batch. */
        public Builder<T> batchCount(int count) {
            this.maxCount = count;
            return this;
        }

        /** A batch ends with the item that reaches this size. */
        public Builder<T> batchBytes(long bytes) {
            this.maxBytes = bytes;
            return this;
        }

        /** How much may wait. */
        public Builder<T> queueLimit(QueueLimit limit) {
            this.limit = limit;
            return this;
        }

        /** Where the writer is called. By default on the thread that has added the item or ended the last write. */
        public Builder<T> writeOn(Executor executor) {
            this.executor = executor;
            return this;
        }

        /** Where results arrive that are not on an event loop. Only for subscribers that run no code of an application. */
        public Builder<T> resultsOn(Scheduler results) {
            this.results = results;
            return this;
        }

        /** Skips an item whose subscriber cancels while it waits. After that it may still be written. */
        public Builder<T> skipCancelled() {
            this.skipsCancelled = true;
            return this;
        }

        public Batcher<T> build() {
            if (maxCount < 1 || maxBytes < 1) {
                throw new IllegalArgumentException(
                        "the limits of a batch must be positive: " + maxCount + ", " + maxBytes);
            }
            return new Batcher<>(this);
        }
    }
}
