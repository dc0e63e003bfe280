package dev.inlay.internal.resiliency;

import dev.inlay.resiliency.StatusCode;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Tells a policy which results of an operation are failures, and which failures can be retried.
 *
 * @param <T> the values of the operation
 */
public interface Outcomes<T> {

    /** The status if this value counts as a failure; null if it is a success. */
    default @Nullable StatusCode failureOf(T value) {
        return null;
    }

    /** The status of an error; null if it has none. */
    default @Nullable StatusCode statusOf(Throwable error) {
        return null;
    }

    /**
     * Whether the operation can be retried after this error. The error can stand for a value that counts as a failure.
     */
    default boolean isRetryable(Throwable error) {
        return true;
    }

    /** Releases a failed value that is not returned because the operation is retried. */
    default void discard(T value) {}

    /** Waits before a retry. */
    default Mono<Long> pause(Duration delay, TimeSource time) {
        return time.pause(delay);
    }

    /** Every value is a success, every error can be retried. */
    static <T> Outcomes<T> errorsOnly() {
        return new Outcomes<>() {};
    }
}
