package dev.inlay.internal.time;

import dev.inlay.internal.support.ControlledScheduler;
import dev.inlay.internal.support.DetachedScheduler;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;
import reactor.util.context.Context;

/**
 * Moves a result off a thread that may belong to another caller. Whoever completes a {@code Mono} runs the code of its subscriber, which
 * would see that thread's security context, transaction, MDC and request.
 *
 * <p>A result that is there at the time of the subscription stays on the subscriber's thread. With automatic context propagation,
 * {@link Mono#create} gives the subscriber the values of its own Reactor context.
 */
public final class Handoff {

    private Handoff() {}

    /**
     * For a result that another caller brings about, such as the turn in a queue.
     *
     * @param detached carries no context to its tasks
     */
    public static <T> Mono<T> fromCaller(Mono<T> result, Scheduler detached) {
        Mono<T> moved = Mono.create(sink -> new Relay<>(sink, detached, false).subscribeTo(result));
        return detached instanceof ControlledScheduler controlled ? controlled.waitFor(moved) : moved;
    }

    /** For a result that usually comes from the network. It stays on an event loop, which belongs to no caller. */
    public static <T> Mono<T> fromIo(Mono<T> result, Scheduler detached) {
        Mono<T> moved = Mono.create(sink -> new Relay<>(sink, detached, true).subscribeTo(result));
        return detached instanceof ControlledScheduler controlled ? controlled.work(() -> "", moved) : moved;
    }

    /**
     * As {@link #fromIo} after {@link ApplicationCode#guard}. One operator does both, because every call of a component takes it.
     *
     * @param failure what the call fails with for an error that Reactor takes for fatal
     */
    public static <T> Mono<T> guardedFromIo(Mono<T> result, Scheduler detached, UnaryOperator<Throwable> failure) {
        Mono<T> moved = Mono.create(sink -> new FatalErrorGuard<>(sink, failure, detached).subscribeTo(result, false));
        return detached instanceof ControlledScheduler controlled ? controlled.work(() -> "", moved) : moved;
    }

    /** Stays on whichever thread has the result. */
    static <T> Mono<T> inPlace(Mono<T> result) {
        return Mono.create(sink -> new Relay<>(sink, null, true).subscribeTo(result));
    }

    /** Completes on the scheduler, never on the thread of the subscriber. */
    public static Mono<Void> leaveThread(Scheduler detached) {
        return Mono.create(sink -> execute(detached, () -> FatalErrorGuard.signal(sink, sink::success)));
    }

    /** Runs a task on a thread that belongs to no caller: at once if this is an event loop, otherwise on the scheduler. */
    public static void run(Runnable task, Scheduler detached) {
        if (isOnEventLoop()) {
            task.run();
        } else {
            execute(detached, task);
        }
    }

    static boolean isOnEventLoop() {
        return (EventLoops.isCurrentThread() || DetachedScheduler.isCurrentThread()) && !CallerContext.isRestored();
    }

    static void execute(Scheduler detached, Runnable task) {
        // A test that controls the time would not know of a task on the shared scheduler.
        Scheduler controlled = detached == DetachedScheduler.INSTANCE ? ControlledScheduler.CURRENT.get() : null;
        try {
            (controlled == null ? detached : controlled).schedule(task);
        } catch (RejectedExecutionException disposed) {
            // Only the scheduler of a custom time source can end. The subscriber would wait forever.
            task.run();
        }
    }

    private static final class Relay<T> implements CoreSubscriber<T> {

        private final MonoSink<T> sink;
        private final Context context;
        private final @Nullable Scheduler detached;
        private final boolean staysOnEventLoop;

        /** Not volatile: a thread only ever finds itself here if it has written the field. */
        private @Nullable Thread subscribing;

        private boolean hasValue;
        private volatile boolean isCancelled;

        Relay(MonoSink<T> sink, @Nullable Scheduler detached, boolean staysOnEventLoop) {
            this.sink = sink;
            this.context = Context.of(sink.contextView());
            this.detached = detached;
            this.staysOnEventLoop = staysOnEventLoop;
        }

        void subscribeTo(Mono<T> result) {
            subscribing = Thread.currentThread();
            try {
                result.subscribe(this);
            } finally {
                subscribing = null;
            }
        }

        @Override
        public Context currentContext() {
            return context;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            sink.onCancel(() -> {
                isCancelled = true;
                subscription.cancel();
            });
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(T value) {
            hasValue = true;
            emit(() -> sink.success(value));
        }

        @Override
        public void onError(Throwable error) {
            emit(() -> {
                // Reactor would log it as dropped.
                if (!isCancelled) {
                    sink.error(error);
                }
            });
        }

        @Override
        public void onComplete() {
            if (!hasValue) {
                emit(sink::success);
            }
        }

        private void emit(Runnable signal) {
            if (detached == null || Thread.currentThread() == subscribing || (staysOnEventLoop && isOnEventLoop())) {
                FatalErrorGuard.signal(context, signal);
            } else {
                execute(detached, () -> FatalErrorGuard.signal(context, signal));
            }
        }
    }

    /** For a result that may take timers to come about. Virtual time passes while a caller blocks for it, as for a retry. */
    public static <T> Mono<T> lettingTimePass(Scheduler scheduler, Mono<T> result) {
        return scheduler instanceof ControlledScheduler controlled
                ? Mono.firstWithSignal(
                        result, controlled.pause(Duration.ofDays(1)).repeat().then(Mono.never()))
                : result;
    }
}
