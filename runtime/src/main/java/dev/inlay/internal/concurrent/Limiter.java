package dev.inlay.internal.concurrent;

import dev.inlay.internal.support.DetachedScheduler;
import dev.inlay.internal.time.Handoff;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;

/**
 * Limits how many tasks run at a time. The others wait without a thread. Thread-safe.
 *
 * <ul>
 *   <li><b>Order.</b> Waiting tasks start in the order of their subscription, one after the other and never recursively. No new task
 *       overtakes them.
 *   <li><b>Limits.</b> A task that exceeds the {@link QueueLimit} fails with {@link RejectedExecutionException}, and does not start.
 *   <li><b>Close.</b> Waiting and later tasks fail with {@link RejectedExecutionException}. Running ones continue.
 *   <li><b>Threads.</b> A task that does not wait starts on the thread of its subscriber. One that waits never starts on a thread that
 *       may have the context of another caller; see {@link Handoff#run}.
 * </ul>
 */
public final class Limiter {

    private final BoundedQueue<Permit> queue;
    private final Scheduler detached;
    private int free;

    /** Whether a thread is starting waiting tasks, or is about to. */
    private boolean isGranting;

    /** @param name what is limited, for error messages */
    public Limiter(String name, int concurrency, QueueLimit limit) {
        this(name, concurrency, limit, DetachedScheduler.INSTANCE);
    }

    /** @param detached starts waiting tasks, and carries no context to them */
    public Limiter(String name, int concurrency, QueueLimit limit, Scheduler detached) {
        if (concurrency < 1) {
            throw new IllegalArgumentException("the concurrency of " + name + " must be positive: " + concurrency);
        }
        this.queue = new BoundedQueue<>(name, limit);
        this.free = concurrency;
        this.detached = detached;
    }

    /**
     * Runs a task with a permit, which it holds until it ends or is cancelled. A cancellation removes a waiting task from the queue.
     *
     * @param bytes the memory that the task holds while it waits
     */
    public <T> Mono<T> run(long bytes, Mono<T> task) {
        return Mono.using(() -> permit(bytes), permit -> permit.acquire().then(task), Permit::release);
    }

    /**
     * A permit that is not yet acquired, for a task that decides itself when to release it.
     *
     * @param bytes the memory that the task holds while it waits
     */
    public Permit permit(long bytes) {
        return new Permit(bytes);
    }

    /** Rejects waiting and later tasks. */
    public void close() {
        List<Permit> rejected = new ArrayList<>();
        synchronized (this) {
            queue.close();
            for (Permit next = queue.poll(); next != null; next = queue.poll()) {
                next.state = State.RELEASED;
                rejected.add(next);
            }
        }
        if (!rejected.isEmpty()) {
            Handoff.run(() -> rejected.forEach(permit -> permit.signal(queue.closed())), detached);
        }
    }

    private void grantWaiting() {
        for (Permit next = nextToGrant(); next != null; next = nextToGrant()) {
            next.signal(null);
        }
    }

    private synchronized @Nullable Permit nextToGrant() {
        Permit next = free > 0 ? queue.poll() : null;
        if (next == null) {
            isGranting = false;
        } else {
            next.take();
        }
        return next;
    }

    private enum State {
        NEW,
        WAITING,
        HELD,
        RELEASED
    }

    /** The right to run one task. */
    public final class Permit implements BoundedQueue.Sized {

        private final long bytes;
        private State state = State.NEW;
        private @Nullable MonoSink<Void> subscriber;

        private Permit(long bytes) {
            this.bytes = bytes;
        }

        @Override
        public long bytes() {
            return bytes;
        }

        /**
         * Completes when the task may start; never, if the permit is released before. To be subscribed to once. A cancellation does not
         * release the permit.
         */
        public Mono<Void> acquire() {
            return Mono.create(sink -> {
                RejectedExecutionException rejection = null;
                synchronized (Limiter.this) {
                    if (state != State.NEW) {
                        return;
                    }
                    if (free > 0 && !isGranting && !queue.isClosed()) {
                        take();
                    } else {
                        rejection = queue.offer(this);
                        if (rejection == null) {
                            state = State.WAITING;
                            subscriber = sink;
                            return;
                        }
                    }
                }
                if (rejection == null) {
                    sink.success();
                } else {
                    sink.error(rejection);
                }
            });
        }

        private void take() {
            free--;
            state = State.HELD;
        }

        private void signal(@Nullable Throwable rejection) {
            if (subscriber != null) {
                Signals.complete(subscriber, rejection);
            }
        }

        /** Returns the permit, or leaves the queue. Idempotent. */
        public void release() {
            synchronized (Limiter.this) {
                State before = state;
                state = State.RELEASED;
                if (before == State.WAITING) {
                    queue.remove(this);
                }
                if (before != State.HELD) {
                    return;
                }
                free++;
                if (isGranting || queue.isEmpty()) {
                    return;
                }
                isGranting = true;
            }
            Handoff.run(Limiter.this::grantWaiting, detached);
        }
    }
}
