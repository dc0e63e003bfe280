package dev.inlay.internal.concurrent;

import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.Scannable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoOperator;
import reactor.core.publisher.Operators;
import reactor.util.context.Context;

/**
 * Does the work of {@code doOnSuccess}, {@code onErrorMap} and {@code doOnCancel} in one operator. On paths that every call takes, the
 * number of operators decides how much CPU time the call needs.
 *
 * <p>Each action runs at most once, and before the signal is passed on. A cancellation that follows the end has no action. An error
 * that follows the cancellation has its action, but is not passed on, because Reactor would log it as dropped.
 */
public final class Ending<T> extends MonoOperator<T, T> {

    private final Consumer<@Nullable T> onSuccess;
    private final UnaryOperator<Throwable> onError;
    private final Runnable onCancel;

    private Ending(
            Mono<T> source, Consumer<@Nullable T> onSuccess, UnaryOperator<Throwable> onError, Runnable onCancel) {
        super(source);
        this.onSuccess = onSuccess;
        this.onError = onError;
        this.onCancel = onCancel;
    }

    /**
     * Adds actions to the end of a call.
     *
     * @param onSuccess gets the value, or null if there is none. What it throws is treated as an error of the call
     * @param onError returns the error that the subscriber gets
     */
    public static <T> Mono<T> of(
            Mono<T> call, Consumer<@Nullable T> onSuccess, UnaryOperator<Throwable> onError, Runnable onCancel) {
        return onAssembly(new Ending<>(call, onSuccess, onError, onCancel));
    }

    /** The same without an action for a cancellation. */
    public static <T> Mono<T> of(Mono<T> call, Consumer<@Nullable T> onSuccess, UnaryOperator<Throwable> onError) {
        return of(call, onSuccess, onError, () -> {});
    }

    @Override
    public void subscribe(CoreSubscriber<? super T> subscriber) {
        source.subscribe(new Relay(subscriber));
    }

    /**
     * Signals stay on the threads of the source, so its attributes apply. With automatic context propagation, Reactor would otherwise
     * take this operator for a foreign source, and restore all thread-local values once more for each signal.
     */
    @Override
    @SuppressWarnings("rawtypes") // as Scannable declares it
    public @Nullable Object scanUnsafe(Attr key) {
        if (key == Attr.PARENT) {
            return source;
        }
        return key == Attr.ACTUAL_METADATA ? null : Scannable.from(source).scanUnsafe(key);
    }

    private final class Relay implements CoreSubscriber<T>, Subscription {

        private final CoreSubscriber<? super T> subscriber;
        private Subscription upstream = Operators.emptySubscription();
        private boolean hasFailed;
        private volatile boolean hasEnded;
        private volatile boolean isCancelled;

        Relay(CoreSubscriber<? super T> subscriber) {
            this.subscriber = subscriber;
        }

        @Override
        public Context currentContext() {
            return subscriber.currentContext();
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            upstream = subscription;
            subscriber.onSubscribe(this);
        }

        @Override
        public void onNext(T value) {
            if (succeed(value)) {
                subscriber.onNext(value);
            }
        }

        @Override
        public void onComplete() {
            if (!hasFailed && (hasEnded || succeed(null))) {
                subscriber.onComplete();
            }
        }

        private boolean succeed(@Nullable T value) {
            hasEnded = true;
            try {
                onSuccess.accept(value);
                return true;
            } catch (RuntimeException | Error e) {
                onError(Operators.onOperatorError(upstream, e, currentContext()));
                return false;
            }
        }

        @Override
        public void onError(Throwable error) {
            if (hasFailed) {
                Operators.onErrorDropped(error, currentContext());
                return;
            }
            hasFailed = true;
            hasEnded = true;
            Throwable reported;
            try {
                reported = onError.apply(error);
            } catch (RuntimeException | Error e) {
                reported = Operators.onOperatorError(null, e, error, currentContext());
            }
            if (!isCancelled) {
                subscriber.onError(reported);
            }
        }

        @Override
        public void request(long count) {
            upstream.request(count);
        }

        @Override
        public void cancel() {
            try {
                if (isFirstCancellation() && !hasEnded) {
                    onCancel.run();
                }
            } finally {
                upstream.cancel();
            }
        }

        private synchronized boolean isFirstCancellation() {
            boolean isFirst = !isCancelled;
            isCancelled = true;
            return isFirst;
        }
    }
}
