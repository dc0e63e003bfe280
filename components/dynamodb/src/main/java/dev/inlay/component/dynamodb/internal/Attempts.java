package dev.inlay.component.dynamodb.internal;

import dev.inlay.aws.internal.AwsFailures;
import dev.inlay.error.ErrorCode;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.dynamodb.model.TransactionCanceledException;
import software.amazon.awssdk.services.dynamodb.model.TransactionConflictException;
import software.amazon.awssdk.services.dynamodb.model.TransactionInProgressException;

/**
 * The attempts of one request. The SDK does not retry, because it would hide that an attempt without a reply may have been executed:
 * a condition that fails afterwards says nothing about the outcome.
 */
final class Attempts {

    /** While the table is throttled, or another transaction or region has the item. */
    private static final int WHILE_BUSY = 10;

    private static final int AFTER_FAULTS = 3;

    private static final Set<String> BUSY_REASONS =
            Set.of("TransactionConflict", "ThrottlingError", "ProvisionedThroughputExceeded", "RequestLimitExceeded");

    private final String subject;
    private final ErrorCode code;
    private final TimeSource time;
    private int faults;
    private boolean mayHaveSucceeded;

    Attempts(String subject, ErrorCode code, TimeSource time) {
        this.subject = subject;
        this.code = code;
        this.time = time;
    }

    /** @param rejection the exception for a condition that has failed, or null */
    <T> Mono<T> run(Mono<T> call, Function<Throwable, @Nullable StateStoreException> rejection) {
        return call.doOnError(Attempts::isTransient, this::count)
                .retryWhen(Retry.backoff(WHILE_BUSY - 1, Duration.ofMillis(25))
                        .maxBackoff(Duration.ofSeconds(1))
                        // Writers that have collided must not come back at the same time.
                        .jitter(0.9)
                        .scheduler(time.scheduler())
                        .filter(error -> isTransient(error) && faults < AFTER_FAULTS)
                        .onRetryExhaustedThrow((spec, retry) -> retry.failure()))
                .onErrorMap(
                        SdkException.class,
                        error -> isTransient(error)
                                ? unavailable(AwsFailures.describe(error), AwsFailures.safeCause(error))
                                : refusal(error, rejection.apply(error)));
    }

    private void count(Throwable error) {
        mayHaveSucceeded |= !AwsFailures.hadNoEffect(error);
        faults += isBusy(error) ? 0 : 1;
    }

    private Throwable refusal(SdkException error, @Nullable StateStoreException rejection) {
        if (mayHaveSucceeded) {
            return unavailable(
                    "an attempt had no reply and may have been executed; the next one failed with "
                            + AwsFailures.describe(error),
                    null);
        }
        return rejection != null ? rejection : AwsFailures.of(subject, error);
    }

    private StateStoreUnavailableException unavailable(String reason, @Nullable Throwable cause) {
        String message = subject + ": " + reason;
        return mayHaveSucceeded
                ? new StateStoreUnavailableException(code, message, cause)
                : StateStoreUnavailableException.withoutEffect(code, message, cause);
    }

    private static boolean isTransient(Throwable error) {
        return isBusy(error) || AwsFailures.isTransient(error);
    }

    private static boolean isBusy(Throwable error) {
        if (error instanceof TransactionCanceledException cancelled) {
            return cancelled.cancellationReasons().stream()
                    .anyMatch(reason -> reason.code() != null && BUSY_REASONS.contains(reason.code()));
        }
        return error instanceof TransactionConflictException
                || error instanceof TransactionInProgressException
                || (error instanceof AwsServiceException refusal
                        && (refusal.isThrottlingException() || refusal.isRetryableException()));
    }
}
