package dev.inlay.internal.resiliency;

import dev.inlay.internal.resiliency.PolicyListener.Kind;
import dev.inlay.internal.support.Durations;
import dev.inlay.resiliency.CircuitBreakerOpenException;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.core.IntervalFunction;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The retries of one operation. A Resilience4j {@link Retry} counts the attempts, computes the delays and publishes
 * events and metrics. Reactor's {@code retryWhen} makes the attempts, with delays on our {@link TimeSource}.
 * (Resilience4j's own Reactor operator uses Reactor's default scheduler, which tests cannot control.)
 *
 * <p>For a single operation. Its attempts never overlap, so no lock is needed.
 *
 * @param <T> the values of the operation
 */
final class RetryLoop<T> extends reactor.util.retry.Retry {

    private static final Logger LOG = LoggerFactory.getLogger(RetryLoop.class);

    private final String operation;
    private final Retry.AsyncContext<Object> attempts;
    private final RetrySettings settings;
    private final Outcomes<T> outcomes;
    private final PolicyListener.Target listener;
    private final TimeSource time;
    private final long start;
    private int failures;

    RetryLoop(
            String operation,
            Retry retry,
            RetrySettings settings,
            Outcomes<T> outcomes,
            PolicyListener.Target listener,
            TimeSource time) {
        this.operation = operation;
        this.attempts = retry.asyncContext();
        this.settings = settings;
        this.outcomes = outcomes;
        this.listener = listener;
        this.time = time;
        this.start = time.nanoTime();
    }

    /** The configuration of the Resilience4j retry. */
    static RetryConfig config(RetrySettings settings) {
        return config(settings, () -> ThreadLocalRandom.current().nextDouble());
    }

    static RetryConfig config(RetrySettings settings, DoubleSupplier random) {
        IntervalFunction delay =
                attempt -> settings.backoff().interval(attempt, random).toMillis();
        return RetryConfig.custom()
                .maxAttempts(settings.maxAttempts())
                .intervalFunction(delay)
                .retryOnException(failure -> !(failure instanceof NotRetriedException))
                .build();
    }

    /** Makes an attempt and its retries. */
    Mono<T> withRetries(Mono<T> attempt) {
        return time.track(
                () -> operation, attempt.doOnSuccess(value -> succeeded()).retryWhen(this));
    }

    @Override
    public Publisher<?> generateCompanion(Flux<RetrySignal> signals) {
        return signals.concatMap(signal -> afterFailure(signal.failure()));
    }

    private void succeeded() {
        attempts.onComplete();
        if (failures > 0) {
            LOG.info("{} succeeded at attempt {}", operation, failures + 1);
        }
    }

    private Mono<Long> afterFailure(Throwable failure) {
        failures++;
        if (!mayRetry(failure)) {
            attempts.onError(new NotRetriedException(failure));
            return Mono.error(failure);
        }
        long delayMillis = attempts.onError(failure);
        if (delayMillis < 0 || exceedsMaxElapsed(delayMillis)) {
            return Mono.error(failure);
        }
        Duration delay = Duration.ofMillis(delayMillis);
        LOG.info("{} failed and is tried again in {}", operation, Durations.format(delay));
        LOG.debug("{} failed: {}", operation, failure.getMessage());
        discard(failure);
        if (failures == 1) {
            listener.activated(Kind.RETRY, "");
        }
        return outcomes.pause(delay, time);
    }

    private boolean mayRetry(Throwable failure) {
        if (failure instanceof CircuitBreakerOpenException) {
            return false;
        }
        if (failure instanceof FailedValueException failed) {
            return outcomes.isRetryable(failed) && settings.matches(failed.status());
        }
        return outcomes.isRetryable(failure)
                && settings.matches(ComponentStatusException.statusOf(failure, outcomes, settings));
    }

    private boolean exceedsMaxElapsed(long delayMillis) {
        Duration maxElapsed = settings.backoff().maxElapsed();
        return maxElapsed != null && time.since(start).plusMillis(delayMillis).compareTo(maxElapsed) > 0;
    }

    /** The cast is safe, because the exception wraps a value of the operation itself. */
    @SuppressWarnings("unchecked")
    private void discard(Throwable failure) {
        if (failure instanceof FailedValueException failed) {
            outcomes.discard((T) failed.value());
        }
    }

    /** Makes Resilience4j end the retries before the maximum number of attempts. */
    private static final class NotRetriedException extends Exception {
        NotRetriedException(@Nullable Throwable cause) {
            super(cause == null ? null : cause.getMessage(), cause, false, false);
        }
    }
}
