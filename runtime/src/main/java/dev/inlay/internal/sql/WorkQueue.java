package dev.inlay.internal.sql;

import dev.inlay.internal.concurrent.BoundedQueue;
import dev.inlay.internal.concurrent.QueueLimit;
import java.util.concurrent.RejectedExecutionException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Gives work that waits for the threads of a database without a {@link ConnectionPool} the limit of a pool's queue. Thread-safe. */
public final class WorkQueue {

    /** What is assumed for the work itself. */
    private static final int OVERHEAD_BYTES = 256;

    private final Scheduler threads;
    /** Guarded by this. */
    private final BoundedQueue<Entry> waiting;

    private static final class Entry implements BoundedQueue.Sized {

        private final long bytes;

        Entry(long bytes) {
            this.bytes = bytes;
        }

        @Override
        public long bytes() {
            return bytes;
        }
    }

    /** @param name of the database, for error messages */
    public WorkQueue(String name, Scheduler threads) {
        this.threads = threads;
        this.waiting = new BoundedQueue<>(name, QueueLimit.STANDARD);
    }

    /**
     * Subscribes to blocking work on one of the threads. Fails with {@link RejectedExecutionException} if the queue is full. A
     * cancellation removes work from the queue.
     *
     * @param bytes the memory that the work holds while it waits
     */
    public <T> Mono<T> run(long bytes, Mono<T> work) {
        return Mono.using(
                () -> enter(bytes),
                entry -> Mono.defer(() -> {
                            leave(entry);
                            return work;
                        })
                        .subscribeOn(threads),
                this::leave);
    }

    private synchronized Entry enter(long bytes) {
        Entry entry = new Entry(OVERHEAD_BYTES + bytes);
        RejectedExecutionException rejection = waiting.offer(entry);
        if (rejection != null) {
            throw rejection;
        }
        return entry;
    }

    private synchronized void leave(Entry entry) {
        waiting.remove(entry);
    }
}
