package dev.inlay.internal.sql;

import dev.inlay.internal.concurrent.BoundedQueue;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.time.DroppedErrors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;

/** Gives work that waits for the threads of a database without a {@link ConnectionPool} the limit of a pool's queue. Thread-safe. */
public final class WorkQueue {

    /** What is assumed for the work itself. */
    private static final int OVERHEAD_BYTES = 256;

    private static final Logger LOG = LoggerFactory.getLogger(WorkQueue.class);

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
                            return work.contextWrite(WorkQueue::expectingInterruption);
                        })
                        .subscribeOn(threads),
                this::leave);
    }

    /** A cancellation interrupts the work, as at a shutdown while the database is down. Its failure is then no news. */
    private static Context expectingInterruption(Context context) {
        Consumer<Throwable> log = error -> {
            if (Exceptions.isFatal(error)) {
                // The caller's guard fails the call with it.
                Operators.onErrorDropped(error, context);
            } else {
                LOG.debug("Work for the database has failed after it was cancelled", error);
            }
        };
        return context.put(DroppedErrors.KEY, log);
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
