package dev.inlay.internal.call;

import dev.inlay.internal.support.BlockingCalls;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

/** One call in the {@link WorkAdmission}. It is in the Reactor context of the work, and on the threads of its method. Thread-safe. */
public final class AdmittedCall {

    private static final ThreadLocal<@Nullable AdmittedCall> CURRENT = new ThreadLocal<>();

    /** A clock that stands just before its timeout is not read more often. */
    private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final WorkAdmission admission;
    final MethodCalls methodCalls;
    final int priority;

    // Guarded by the admission.
    boolean hasPlace;
    WorkAdmission.@Nullable Request request;
    int awaitedWorkflows;
    int awaitedActors;

    /** How many connections its {@link #connection} stands for. */
    int weight = 1;

    volatile @Nullable ConnectionShare connection;

    /** The one that the connection is for; null if that is for the whole call. */
    volatile @Nullable Object transaction;

    // Guarded by this.
    private final Map<Object, ConnectionShare> open = new HashMap<>();
    private boolean isPaused;
    private long pausedAt;
    private long pausedNanos;

    AdmittedCall(WorkAdmission admission, MethodCalls methodCalls, int priority) {
        this.admission = admission;
        this.methodCalls = methodCalls;
        this.priority = priority;
    }

    /** Null unless this thread is in a background method. */
    public static @Nullable AdmittedCall current() {
        return CURRENT.get();
    }

    /** Null unless the subscriber is admitted work. */
    public static @Nullable AdmittedCall of(ContextView subscriber) {
        return subscriber.getOrDefault(AdmittedCall.class, null);
    }

    AutoCloseable bind() {
        AdmittedCall outer = CURRENT.get();
        CURRENT.set(this);
        return () -> CURRENT.set(outer);
    }

    /** Marks a wait for a workflow, whose activities may need the place or the connection of the caller. */
    public static <T> Mono<T> awaitingWorkflow(Mono<T> result) {
        return Mono.deferContextual(subscriber -> {
            AdmittedCall call = subscriber.getOrDefault(AdmittedCall.class, current());
            return call == null ? result : call.awaiting(result, 1, 0);
        });
    }

    /** Marks a blocking call of an actor, whose turn may belong to a reminder that waits for a connection. */
    public static <T> Mono<T> awaitingActor(Mono<T> result) {
        AdmittedCall call = current();
        return call == null || call.connection == null ? result : call.awaiting(result, 0, 1);
    }

    private <T> Mono<T> awaiting(Mono<T> result, int workflows, int actors) {
        return Mono.using(
                () -> {
                    admission.addAwaited(this, workflows, actors);
                    return this;
                },
                same -> result,
                same -> admission.addAwaited(this, -workflows, -actors));
    }

    /** Blocks until a transaction may begin. A call that has a connection never waits for another, which could be a deadlock. */
    public void beforeTransaction(ConnectionShare share, Object begun) {
        int depth = noteBegin(share, begun);
        if (depth > methodCalls.connectionsPerCall) {
            admission.needsConnections(this, depth);
        }
        if (connection != null || Schedulers.isInNonBlockingThread()) {
            return;
        }
        Mono<Void> granted;
        synchronized (admission) {
            if (!hasPlace || transaction != null) {
                return;
            }
            transaction = begun;
            granted = admission.request(this, share);
        }
        if (granted != null) {
            setPaused(true);
            try {
                BlockingCalls.await(granted, "a transaction", "R2DBC");
            } catch (RuntimeException interrupted) {
                // Spring reports no end of a transaction that has not begun.
                afterTransaction(begun);
                throw interrupted;
            } finally {
                setPaused(false);
            }
        }
    }

    /** Returns how many transactions the call now has in that pool. */
    private synchronized int noteBegin(ConnectionShare share, Object begun) {
        open.put(begun, share);
        return Collections.frequency(open.values(), share);
    }

    public boolean hasConnection() {
        return connection != null;
    }

    public void afterTransaction(Object ended) {
        synchronized (this) {
            open.remove(ended);
        }
        if (ended.equals(transaction)) {
            admission.release(this, false);
        }
    }

    /** The method has ended. What its source does afterwards needs no connection of the application. */
    public void releaseConnection() {
        if (connection != null) {
            admission.release(this, false);
        }
    }

    /** Stops or starts the clock of {@link #nanoTime}. */
    public synchronized void setPaused(boolean pauses) {
        long now = admission.time().nanoTime();
        pausedNanos += isPaused ? now - pausedAt : 0;
        pausedAt = now;
        isPaused = pauses;
    }

    /** A monotonic clock that stands while the call waits for a connection or an executor. */
    public synchronized long nanoTime() {
        return (isPaused ? pausedAt : admission.time().nanoTime()) - pausedNanos;
    }

    /** Emits when that clock has advanced by the duration. */
    public Mono<Long> after(Duration duration) {
        return Mono.defer(() -> {
            long start = nanoTime();
            long nanos = TimeUnit.NANOSECONDS.convert(duration);
            return Mono.defer(() -> Mono.delay(
                            nextReading(nanos - (nanoTime() - start)),
                            admission.time().scheduler()))
                    .repeat(() -> nanoTime() - start < nanos)
                    .last();
        });
    }

    private synchronized Duration nextReading(long leftNanos) {
        return Duration.ofNanos(Math.max(leftNanos, isPaused ? MIN_PAUSE_NANOS : 0));
    }
}
