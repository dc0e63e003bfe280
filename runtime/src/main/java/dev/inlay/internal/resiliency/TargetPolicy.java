package dev.inlay.internal.resiliency;

import dev.inlay.internal.resiliency.PolicyListener.Kind;
import dev.inlay.resiliency.CircuitBreakerOpenException;
import dev.inlay.resiliency.OperationTimeoutException;
import dev.inlay.resiliency.StatusCode;
import dev.inlay.time.TimeSource;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.timelimiter.TimeLimiter;
import java.time.Duration;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The policy of one target: retry( circuit breaker( timeout( call ))). Each of the three can be absent. Thread-safe.
 *
 * @param operation the name of the operation in the log
 * @param timeout limits the duration of each attempt
 * @param breaker rejects attempts while the target fails
 * @param retry repeats failed attempts
 * @param listener is notified of what the three do
 * @param time for delays and timeouts
 */
record TargetPolicy(
        String operation,
        @Nullable TimeLimiter timeout,
        @Nullable CountingBreaker breaker,
        @Nullable Retries retry,
        PolicyListener.Target listener,
        TimeSource time)
        implements Policy {

    private static final StatusCode UNREACHABLE = StatusCode.grpc(14);

    /** A retry policy with its Resilience4j instance. */
    record Retries(Retry instance, RetrySettings settings) {}

    @Override
    public Policy withRetries(String name, int maxAttempts, IntFunction<Duration> pause, TimeSource source) {
        RetrySettings settings = RetrySettings.of(new RetrySettings.Computed(pause), maxAttempts - 1);
        Retries retries = new Retries(Retry.of(name, RetryLoop.config(settings)), settings);
        return new TargetPolicy(name, timeout, breaker, retries, listener, source);
    }

    @Override
    public boolean hasRetries() {
        return retry != null && retry.settings().maxAttempts() > 1;
    }

    @Override
    public <T> Mono<T> run(Supplier<Mono<T>> call, Outcomes<T> outcomes) {
        Mono<T> attempt = withFailedValuesAsErrors(outcomes, Mono.defer(call));
        if (breaker != null) {
            CountingBreaker circuitBreaker = breaker;
            Mono<T> inner = attempt;
            attempt = Mono.defer(() -> throughBreaker(circuitBreaker, inner, outcomes));
        }
        if (retry != null) {
            Retries retries = retry;
            Mono<T> inner = attempt;
            attempt = Mono.defer(
                    () -> new RetryLoop<>(operation, retries.instance(), retries.settings(), outcomes, listener, time)
                            .withRetries(inner));
        }
        return notifyingListener(attempt).onErrorResume(FailedValueException.class, TargetPolicy::valueOf);
    }

    private <T> Mono<T> notifyingListener(Mono<T> attempts) {
        return attempts.doOnSubscribe(subscription -> {
            if (timeout != null) {
                listener.applied(Kind.TIMEOUT, "");
            }
            if (retry != null) {
                listener.applied(Kind.RETRY, "");
            }
            if (breaker != null) {
                listener.applied(Kind.CIRCUIT_BREAKER, breaker.status());
            }
        });
    }

    /** Applies the timeout and converts values that count as failures into errors. */
    private <T> Mono<T> withFailedValuesAsErrors(Outcomes<T> outcomes, Mono<T> call) {
        Mono<T> timed = timeout == null ? call : withinTimeout(timeout, call);
        return timed.flatMap(value -> {
            StatusCode status = outcomes.failureOf(value);
            return status == null ? Mono.just(value) : Mono.error(new FailedValueException(value, status));
        });
    }

    private <T> Mono<T> withinTimeout(TimeLimiter limiter, Mono<T> call) {
        Duration limit = limiter.getTimeLimiterConfig().getTimeoutDuration();
        Mono<T> onTimeout = Mono.error(() -> {
            listener.activated(Kind.TIMEOUT, "");
            return new AttemptTimeoutException(limit);
        });
        return call.timeout(limit, onTimeout, time.scheduler())
                .doOnSuccess(value -> limiter.onSuccess())
                .doOnError(limiter::onError)
                .onErrorMap(AttemptTimeoutException.class, e -> new OperationTimeoutException(operation, limit));
    }

    private <T> Mono<T> throughBreaker(CountingBreaker breaker, Mono<T> attempt, Outcomes<T> outcomes) {
        CountingBreaker.Call call = breaker.tryAcquire();
        if (call == null) {
            return Mono.error(new CircuitBreakerOpenException(breaker.name()));
        }
        return attempt.doOnSuccess(value -> call.succeeded())
                .doOnError(error -> {
                    if (isFailureOfTarget(error, outcomes)) {
                        call.failed(error);
                    } else {
                        call.cancelled();
                    }
                })
                .doOnCancel(call::cancelled);
    }

    private boolean isFailureOfTarget(Throwable error, Outcomes<?> outcomes) {
        StatusCode status = error instanceof FailedValueException failed
                ? failed.status()
                : ComponentStatusException.statusOf(error, outcomes, retry == null ? null : retry.settings());
        if (status == null) {
            return true;
        } else if (retry == null || !retry.settings().hasListFor(status)) {
            return !status.isMistakeOfCaller();
        }
        // A target that cannot be reached has failed, also if such calls are not to be repeated.
        return retry.settings().matches(status) || status.equals(UNREACHABLE);
    }

    /** The cast is safe, because the exception wraps a value of the operation itself. */
    @SuppressWarnings("unchecked")
    private static <T> Mono<T> valueOf(FailedValueException failed) {
        return Mono.just((T) failed.value());
    }

    /** Resilience4j's time limiter records this type as a timeout. Has no stack trace. */
    private static final class AttemptTimeoutException extends java.util.concurrent.TimeoutException {
        AttemptTimeoutException(Duration limit) {
            super("no response within " + limit);
        }

        @Override
        public synchronized Throwable fillInStackTrace() {
            return this;
        }
    }
}
