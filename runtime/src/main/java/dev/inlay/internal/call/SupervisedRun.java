package dev.inlay.internal.call;

import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.internal.time.CallerContext;
import dev.inlay.internal.time.FatalErrorException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.util.context.Context;

/**
 * One call of a method of the application, until its work has really ended. Jobs, activities, listeners and actors all use it. It has no
 * clock: the {@link RunSupervisor} has the timers. Thread-safe.
 *
 * <pre>
 * state       left when                       a stop
 * WAITING     the method begins               ends the run; the method never begins
 * ON_THREAD   the method returns              interrupts the thread
 * IN_STAGE    the returned stage completes    waits, because cancelling a stage does not end its work
 * SUBSCRIBED  the publisher ends              cancels the subscription, and ends the run
 * RETURNED    the result has left the thread  comes too late
 * ENDED
 * </pre>
 *
 * <p>The first stop decides on the outcome, by its {@link StopCause}, and {@linkplain RunTransactions vetoes commits}.
 */
public final class SupervisedRun {

    private static final ThreadLocal<@Nullable SupervisedRun> CURRENT = new ThreadLocal<>();
    private static final Runnable NOTHING = () -> {};

    /** Short, so that it also finds the gap between two statements of a loop. */
    private static final Duration STATEMENT_POLL = Duration.ofMillis(2);

    private enum State {
        WAITING,
        ON_THREAD,
        IN_STAGE,
        SUBSCRIBED,
        RETURNED,
        ENDED
    }

    /** Runs code that may block. */
    @FunctionalInterface
    public interface Threads {
        Mono<Object> call(Callable<@Nullable Object> code);
    }

    private final String name;
    private final Result result = new Result();

    // Guarded by this.
    private State state = State.WAITING;
    private @Nullable MonoSink<Object> caller;
    private @Nullable Thread thread;
    private @Nullable CompletionStage<?> stage;
    private @Nullable RunTransactions transactions;
    private Consumer<RunStop> onStop = order -> {};
    private Runnable onEnd = NOTHING;

    private volatile @Nullable RunStop stop;

    /** @param name the simple name of the class, a dot, and the name of the method */
    public SupervisedRun(String name) {
        this.name = name;
    }

    /** Null unless this thread is in the method of a run. */
    public static @Nullable SupervisedRun current() {
        return CURRENT.get();
    }

    /**
     * Calls the method. The result is for one subscriber, whose cancellation stops the run.
     *
     * @param threads unused for a reactive method, which runs on the thread of the subscriber
     */
    public Mono<Object> call(ReturnStyle style, ReturnStyle.Code code, @Nullable Object[] arguments, Threads threads) {
        if (!style.isReactive()) {
            Callable<@Nullable Object> method = () -> onThisThread(code, arguments);
            return begin(
                    State.WAITING,
                    Mono.deferContextual(context -> threads.call(() -> ApplicationCode.call(context, method))));
        }
        Mono<Object> reactive = style.toMono(code, arguments);
        // A coroutine may block in a transaction on any of its threads.
        return subscribe(
                style == ReturnStyle.PUBLISHER
                        ? reactive
                        : reactive.contextWrite(outer -> CallerContext.withScope(outer, this::bind)));
    }

    /** As {@link #call}, for reactive work that contains the call of the method. */
    public Mono<Object> subscribe(Mono<?> work) {
        return begin(State.SUBSCRIBED, ApplicationCode.run(work));
    }

    private Mono<Object> begin(State first, Mono<?> work) {
        return Mono.create(sink -> {
            RunStop early;
            synchronized (this) {
                early = stop;
                if (early == null) {
                    state = first;
                    caller = sink;
                }
            }
            if (early != null) {
                sink.error(early.reason());
                return;
            }
            sink.onCancel(this::callerLeft);
            result.context = Context.of(sink.contextView());
            work.subscribe(result);
        });
    }

    private AutoCloseable bind() {
        SupervisedRun outer = CURRENT.get();
        CURRENT.set(this);
        return () -> CURRENT.set(outer);
    }

    private @Nullable Object onThisThread(ReturnStyle.Code code, @Nullable Object[] arguments) throws Exception {
        synchronized (this) {
            if (state != State.WAITING) {
                return null;
            }
            state = State.ON_THREAD;
            thread = Thread.currentThread();
        }
        Object returned = null;
        try (AutoCloseable ignored = bind()) {
            returned = ReturnStyle.awaitPlainFuture(code.invoke(arguments));
            checkNotDiscarded();
            return returned;
        } finally {
            synchronized (this) {
                thread = null;
                stage = returned instanceof CompletionStage<?> unfinished ? unfinished : null;
                state = stage == null ? State.RETURNED : State.IN_STAGE;
            }
        }
    }

    private synchronized void checkNotDiscarded() {
        if (transactions != null) {
            transactions.checkNotDiscarded();
        }
    }

    /** Does not wait. Only the first stop reaches the method. */
    public void stop(RunStop order) {
        stop(order, true);
    }

    /** Stops the run only if its method has not begun, and returns whether it has stopped it. */
    public boolean skip(RunStop order) {
        return stop(order, false);
    }

    private boolean stop(RunStop order, boolean interrupts) {
        Runnable next;
        synchronized (this) {
            if (state == State.RETURNED || state == State.ENDED || (!interrupts && state != State.WAITING)) {
                return false;
            }
            if (stop == null) {
                stop = order;
                if (thread != null) {
                    order.locateIn(thread);
                    interrupt(thread, order);
                }
            }
            if (state == State.ON_THREAD || state == State.IN_STAGE) {
                Consumer<RunStop> listener = onStop;
                next = () -> listener.accept(order);
            } else {
                state = State.RETURNED;
                next = () -> {
                    result.cancel();
                    end(null, order.reason());
                };
            }
        }
        next.run();
        return true;
    }

    /**
     * An interrupt closes the socket that a virtual thread waits for. Its statement would go on beside the next attempt, and could not be
     * cancelled any more. So the statement of a transaction is cancelled first, and any other is awaited, as on a platform thread.
     */
    private void interrupt(Thread ofMethod, RunStop order) {
        RunTransactions open = transactions == null || transactions.isEmpty() ? null : transactions;
        if (!ofMethod.isVirtual() || (open == null && StatementDriver.executingOn(ofMethod) == null)) {
            ofMethod.interrupt();
            return;
        }
        Thread.startVirtualThread(() -> {
            if (open != null) {
                open.cancelStatements(order);
            } else {
                while (thread() != null && StatementDriver.executingOn(ofMethod) != null) {
                    LockSupport.parkNanos(STATEMENT_POLL.toNanos());
                }
            }
            synchronized (this) {
                if (thread != null) {
                    thread.interrupt();
                }
            }
        });
    }

    void callerLeft() {
        takeCaller();
        stop(RunStop.callerLeft());
    }

    /** Fails the call of a run that has not reacted to its stop, and cancels its stage. Its commits stay vetoed. */
    void giveUp() {
        MonoSink<Object> waiting = takeCaller();
        if (stage() instanceof Future<?> future) {
            try {
                future.cancel(true);
            } catch (UnsupportedOperationException minimalStage) {
                // It can only be awaited.
            }
        }
        if (waiting != null) {
            waiting.error(Objects.requireNonNull(stop).reason());
        }
    }

    private void end(@Nullable Object value, @Nullable Throwable failure) {
        Runnable ended;
        synchronized (this) {
            if (state == State.ENDED) {
                return;
            }
            state = State.ENDED;
            ended = onEnd;
        }
        ended.run();
        MonoSink<Object> waiting = takeCaller();
        RunStop order = stop;
        Throwable error = order == null || order.cause().keepsOutcomeOfMethod() ? failure : order.reason();
        if (waiting != null && error != null) {
            waiting.error(error);
        } else if (waiting != null) {
            waiting.success(value);
        }
    }

    private synchronized @Nullable MonoSink<Object> takeCaller() {
        MonoSink<Object> taken = caller;
        caller = null;
        return taken;
    }

    /** Adds an action for the real end, which can be later than the end of the call. Runs it at once if that is past. */
    public void onEnd(Runnable action) {
        synchronized (this) {
            if (state != State.ENDED) {
                Runnable earlier = onEnd;
                onEnd = earlier == NOTHING
                        ? action
                        : () -> {
                            earlier.run();
                            action.run();
                        };
                return;
            }
        }
        action.run();
    }

    /** Sets the action for each stop that leaves the method running. To be called before the method begins. */
    synchronized void onStop(Consumer<RunStop> action) {
        onStop = action;
    }

    public String name() {
        return name;
    }

    /** Null unless the run was stopped. */
    public @Nullable RunStop stopOrder() {
        return stop;
    }

    /** Null unless a thread is in the method. */
    synchronized @Nullable Thread thread() {
        return thread;
    }

    private synchronized @Nullable CompletionStage<?> stage() {
        return stage;
    }

    public synchronized RunTransactions transactions() {
        if (transactions == null) {
            transactions = new RunTransactions(this);
        }
        return transactions;
    }

    /** Receives what the method has returned, or what its publisher emits. */
    private final class Result extends BaseSubscriber<Object> {

        private Context context = Context.empty();
        private @Nullable Object value;

        @Override
        public Context currentContext() {
            return context;
        }

        @Override
        protected void hookOnNext(Object next) {
            value = next;
        }

        @Override
        protected void hookOnError(Throwable failure) {
            end(null, failure);
        }

        @Override
        protected void hookOnComplete() {
            CompletionStage<?> unfinished = stage();
            if (unfinished == null) {
                end(value, null);
            } else {
                unfinished.whenComplete(
                        (completed, failure) -> end(completed, failure == null ? null : thrownBy(failure)));
            }
        }

        private static Throwable thrownBy(Throwable failure) {
            Throwable cause = failure.getCause();
            return FatalErrorException.wrap(failure instanceof CompletionException && cause != null ? cause : failure);
        }
    }
}
