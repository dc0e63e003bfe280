package dev.inlay.internal.time;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Disposable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;
import reactor.util.context.ContextView;

/**
 * Subscribes to a publisher of the application or of a component, and fails its call if an operator throws a fatal error. Such an error is
 * not signalled, but unwinds the stack of whichever thread runs the operator. Reactor has no single place to catch it, so there are five:
 *
 * <ul>
 *   <li>the subscription;
 *   <li>the tasks that the publisher gives to Reactor's schedulers, by a hook;
 *   <li>the signals of the runtime's clients, by {@link #signal};
 *   <li>operators that support {@code onErrorContinue}, such as {@code map}, on any thread;
 *   <li>sources that report it as dropped, such as {@code fromFuture}.
 * </ul>
 */
final class FatalErrorGuard<T> implements CoreSubscriber<T>, Consumer<Throwable>, Disposable {

    private static final Context SIGNAL_FATAL_ERRORS = signalFatalErrors();

    /** The guard of the code that this thread runs. */
    private static final ThreadLocal<@Nullable FatalErrorGuard<?>> CURRENT = new ThreadLocal<>();

    static {
        Schedulers.onScheduleHook("inlay.fatal-errors", task -> {
            FatalErrorGuard<?> guard = CURRENT.get();
            return guard == null || guard.hasEnded.get() ? task : () -> guard.run(task);
        });
    }

    private final MonoSink<T> sink;
    private final Context context;
    private final UnaryOperator<Throwable> failure;
    private final @Nullable Scheduler detached;
    private final AtomicBoolean hasEnded = new AtomicBoolean();
    private volatile boolean isCancelled;
    private volatile @Nullable Subscription subscription;

    /** Not volatile: a thread only ever finds itself here if it has written the field. */
    private @Nullable Thread subscribing;

    /** A result that was there during the subscription. The subscriber gets it afterwards, outside the scope of the code. */
    private @Nullable Runnable immediate;

    FatalErrorGuard(MonoSink<T> sink) {
        this(sink, FatalErrorException::new, null);
    }

    /**
     * @param failure what the call fails with for a fatal error
     * @param detached takes over a result as in {@link Handoff#fromIo}; null to stay on whichever thread has it
     */
    FatalErrorGuard(MonoSink<T> sink, UnaryOperator<Throwable> failure, @Nullable Scheduler detached) {
        this.sink = sink;
        this.failure = failure;
        this.detached = detached;
        this.context = Context.of(sink.contextView())
                .putAll(SIGNAL_FATAL_ERRORS.readOnly())
                .put(DroppedErrors.KEY, this);
    }

    /** The context that {@code onErrorContinue} writes. Operators signal what its consumer throws. */
    private static Context signalFatalErrors() {
        AtomicReference<Context> written = new AtomicReference<>(Context.empty());
        Mono.deferContextual(Mono::just)
                .onErrorContinue(Exceptions::isJvmFatal, (error, value) -> {
                    throw new FatalErrorException(error);
                })
                .subscribe(context -> written.set(Context.of(context)));
        return Objects.requireNonNull(written.get());
    }

    /** The guard of the code that has subscribed with this context; null if there is none. */
    static @Nullable FatalErrorGuard<?> of(ContextView context) {
        return context.<Object>getOrDefault(DroppedErrors.KEY, null) instanceof FatalErrorGuard<?> guard ? guard : null;
    }

    /** Sets the guard of this thread, and returns the previous one. */
    static @Nullable FatalErrorGuard<?> swap(@Nullable FatalErrorGuard<?> guard) {
        FatalErrorGuard<?> previous = CURRENT.get();
        CURRENT.set(guard);
        return previous;
    }

    /** Sends a signal to the subscriber of a sink, under the guard of that subscriber. */
    static void signal(MonoSink<?> sink, Runnable signal) {
        signal(sink.contextView(), signal);
    }

    /** The same for a caller that has the context of the sink, which takes a call through each operator downstream. */
    static void signal(ContextView context, Runnable signal) {
        FatalErrorGuard<?> guard = of(context);
        if (guard == null) {
            signal.run();
        } else {
            guard.run(signal);
        }
    }

    void subscribeTo(Mono<T> code, boolean restoresContext) {
        sink.onCancel(this);
        subscribing = Thread.currentThread();
        try (CallerContext.Scope ignored = restoresContext ? CallerContext.restore(context) : null) {
            run(() -> code.subscribe(this));
        } finally {
            subscribing = null;
            if (immediate != null) {
                signal(sink, immediate);
            }
        }
    }

    /** Runs a part of the guarded code. A fatal error fails the call, or is thrown if that has ended. */
    void run(Runnable code) {
        FatalErrorGuard<?> outer = swap(this);
        try {
            code.run();
        } catch (RuntimeException | Error e) {
            if (!failIfFatal(e)) {
                throw e;
            }
        } finally {
            swap(outer);
        }
    }

    private boolean failIfFatal(Throwable error) {
        if (!Exceptions.isFatal(error) || !hasEnded.compareAndSet(false, true)) {
            return false;
        }
        try {
            cancel();
        } finally {
            emit(() -> fail(Exceptions.unwrap(error)));
        }
        return true;
    }

    private void fail(Throwable error) {
        // Reactor would log it as dropped.
        if (!isCancelled) {
            sink.error(Exceptions.isFatal(error) ? failure.apply(error) : error);
        }
    }

    /** The subscriber has cancelled the call. */
    @Override
    public void dispose() {
        isCancelled = true;
        hasEnded.set(true);
        cancel();
    }

    private void cancel() {
        Subscription current = subscription;
        if (current != null) {
            current.cancel();
        }
    }

    private void end(Runnable signal) {
        if (hasEnded.compareAndSet(false, true)) {
            emit(signal);
        }
    }

    private void emit(Runnable signal) {
        if (Thread.currentThread() == subscribing) {
            immediate = signal;
        } else if (detached == null || Handoff.isOnEventLoop()) {
            signal(sink, signal);
        } else {
            Handoff.execute(detached, () -> signal(sink, signal));
        }
    }

    /** Gets the errors that operators have dropped. */
    @Override
    public void accept(Throwable dropped) {
        if (!failIfFatal(dropped)) {
            // A call that has ended must not fail the guarded code around it, such as the subscription that it was for.
            Context outer = Context.of(sink.contextView());
            boolean endsOuterCall = Exceptions.isFatal(dropped) && of(outer) != null;
            Operators.onErrorDropped(dropped, endsOuterCall ? Context.empty() : outer);
        }
    }

    @Override
    public Context currentContext() {
        return context;
    }

    @Override
    public void onSubscribe(Subscription upstream) {
        subscription = upstream;
        if (hasEnded.get()) {
            upstream.cancel();
        } else if (Thread.currentThread() == subscribing) {
            upstream.request(Long.MAX_VALUE);
        } else {
            run(() -> upstream.request(Long.MAX_VALUE));
        }
    }

    @Override
    public void onNext(T value) {
        end(() -> sink.success(value));
    }

    @Override
    public void onError(Throwable error) {
        end(() -> fail(error));
    }

    @Override
    public void onComplete() {
        end(sink::success);
    }
}
