package dev.inlay.internal.resiliency;

import dev.inlay.resiliency.StatusCode;
import java.time.Duration;
import java.util.function.DoubleSupplier;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A retry policy.
 *
 * @param backoff the delays before retries
 * @param maxRetries the maximum number of retries; negative for no limit
 * @param httpStatusCodes the HTTP status codes that are retried
 * @param grpcStatusCodes the gRPC status codes that are retried
 */
record RetrySettings(
        Backoff backoff, int maxRetries, StatusCodeRanges httpStatusCodes, StatusCodeRanges grpcStatusCodes) {

    /** The default of {@code maxRetries}. */
    static final int UNLIMITED = -1;

    /** Whether a failure with this status is retried. Failures without a status always are. */
    boolean matches(@Nullable StatusCode status) {
        return status == null || codesFor(status).contains(status.code());
    }

    /** Whether {@code matching} has a list for the protocol of this status. */
    boolean hasListFor(StatusCode status) {
        return !codesFor(status).equals(StatusCodeRanges.ALL);
    }

    private StatusCodeRanges codesFor(StatusCode status) {
        return status.protocol() == StatusCode.Protocol.HTTP ? httpStatusCodes : grpcStatusCodes;
    }

    /** The first attempt and its retries. */
    int maxAttempts() {
        return maxRetries < 0 || maxRetries == Integer.MAX_VALUE ? Integer.MAX_VALUE : maxRetries + 1;
    }

    RetrySettings withMaxRetries(int retries) {
        return new RetrySettings(backoff, retries, httpStatusCodes, grpcStatusCodes);
    }

    /** Retries every failure. */
    static RetrySettings of(Backoff backoff, int maxRetries) {
        return new RetrySettings(backoff, maxRetries, StatusCodeRanges.ALL, StatusCodeRanges.ALL);
    }

    /** The delays before retries. */
    sealed interface Backoff permits Constant, Exponential, Computed {

        /**
         * The delay before a retry.
         *
         * @param attempt how many attempts have failed, from 1
         * @param random returns numbers from 0 to 1
         */
        Duration interval(int attempt, DoubleSupplier random);

        /** After how long no further retry starts; null for no limit. */
        @Nullable Duration maxElapsed();
    }

    /** Delays by the number of failures. */
    record Computed(IntFunction<Duration> pause) implements Backoff {

        @Override
        public Duration interval(int attempt, DoubleSupplier random) {
            return pause.apply(attempt);
        }

        @Override
        public @Nullable Duration maxElapsed() {
            return null;
        }
    }

    /** A constant delay. */
    record Constant(Duration duration) implements Backoff {
        static final Duration DEFAULT_DURATION = Duration.ofSeconds(5);

        @Override
        public Duration interval(int attempt, DoubleSupplier random) {
            return duration;
        }

        @Override
        public @Nullable Duration maxElapsed() {
            return null;
        }
    }

    /**
     * Delays that start at 500 ms and grow by half up to a maximum, with a random deviation of up to half in either
     * direction.
     */
    record Exponential(Duration maxInterval, Duration maxElapsed) implements Backoff {
        static final Duration DEFAULT_MAX_INTERVAL = Duration.ofSeconds(60);
        static final Duration DEFAULT_MAX_ELAPSED = Duration.ofMinutes(15);
        private static final double INITIAL_NANOS = 500e6;
        private static final double FACTOR = 1.5;
        private static final double JITTER = 0.5;

        @Override
        public Duration interval(int attempt, DoubleSupplier random) {
            double nanos = Math.min(INITIAL_NANOS * Math.pow(FACTOR, attempt - 1.0), maxInterval.toNanos());
            return Duration.ofNanos((long) (nanos * (1 - JITTER + 2 * JITTER * random.getAsDouble())));
        }
    }
}
