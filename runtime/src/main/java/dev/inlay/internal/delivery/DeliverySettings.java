package dev.inlay.internal.delivery;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * How the events of one subscription are delivered.
 *
 * @param concurrency how many events are handled at a time, unless a batch is larger
 * @param batchSize how many events of one key are handled at a time
 * @param maxEvents how many events are fetched ahead, besides those of blocked keys
 * @param maxBytes nothing is fetched while the events in memory take so many bytes
 */
public record DeliverySettings(int concurrency, int batchSize, int maxEvents, long maxBytes, Backoff backoff) {

    public static final long DEFAULT_MAX_BYTES = 32L << 20;

    // The metadata of a subscription.
    public static final String CONCURRENCY = "deliveryConcurrency";
    public static final String MAX_ATTEMPTS = "deliveryMaxAttempts";
    public static final String MAX_BYTES = "deliveryWindowBytes";
    public static final String INITIAL_INTERVAL = "redeliveryInitialInterval";
    public static final String MAX_INTERVAL = "redeliveryMaxInterval";
    public static final String MULTIPLIER = "redeliveryMultiplier";

    public DeliverySettings {
        if (concurrency < 1 || batchSize < 1 || maxEvents < 1 || maxBytes < 1) {
            throw new IllegalArgumentException("the limits of a subscription must be positive: " + concurrency + ", "
                    + batchSize + ", " + maxEvents + ", " + maxBytes);
        }
    }

    /** With the standard back-off and limit of bytes. */
    public static DeliverySettings of(int concurrency, int batchSize, int maxEvents) {
        return new DeliverySettings(concurrency, batchSize, maxEvents, DEFAULT_MAX_BYTES, Backoff.STANDARD);
    }

    public DeliverySettings withBackoff(Backoff other) {
        return new DeliverySettings(concurrency, batchSize, maxEvents, maxBytes, other);
    }

    /**
     * With what the metadata of a subscription sets.
     *
     * @throws IllegalArgumentException if a value is invalid
     */
    public DeliverySettings overriddenBy(Map<String, String> metadata) {
        maxAttempts(metadata);
        Duration first = interval(metadata, INITIAL_INTERVAL, backoff.first());
        // The broker's limit must not cut the interval that the subscription asks for.
        boolean isLonger = metadata.containsKey(INITIAL_INTERVAL) && first.compareTo(backoff.max()) > 0;
        Duration max = interval(metadata, MAX_INTERVAL, isLonger ? first : backoff.max());
        double multiplier =
                read(metadata, MULTIPLIER, backoff.multiplier(), Double::valueOf, value -> value >= 1, "at least 1");
        String positive = "a whole number, at least 1";
        return new DeliverySettings(
                read(metadata, CONCURRENCY, concurrency, Integer::valueOf, value -> value >= 1, positive),
                batchSize,
                maxEvents,
                read(metadata, MAX_BYTES, maxBytes, Long::valueOf, value -> value >= 1, positive),
                new Backoff(first, max, multiplier));
    }

    /** @throws IllegalArgumentException if a value in the metadata of a subscription is invalid */
    public static void check(Map<String, String> metadata) {
        of(1, 1, 1).overriddenBy(metadata);
    }

    /** How often the application gets an event before a delivery has failed; 0 if the resiliency policy decides. */
    public static int maxAttempts(Map<String, String> metadata) {
        return metadata.containsKey(MAX_ATTEMPTS)
                ? read(metadata, MAX_ATTEMPTS, 0, Integer::valueOf, value -> value >= 1, "a whole number, at least 1")
                : 0;
    }

    /** Whether a subscription has a back-off of its own, which then also applies where the broker would redeliver. */
    public static boolean setsBackoff(Map<String, String> metadata) {
        return metadata.containsKey(INITIAL_INTERVAL)
                || metadata.containsKey(MAX_INTERVAL)
                || metadata.containsKey(MULTIPLIER);
    }

    /** How many events are handled at a time. */
    public int parallelism() {
        return Math.max(concurrency, batchSize);
    }

    /** How many events are fetched ahead: at least enough for the next ones to be there when the handlers finish. */
    public int window() {
        return (int) Math.min(Math.max(maxEvents, 2L * parallelism()), Integer.MAX_VALUE);
    }

    private static Duration interval(Map<String, String> metadata, String field, Duration otherwise) {
        return read(
                metadata,
                field,
                otherwise,
                Durations::parse,
                value -> value.toMillis() >= 1,
                "a duration of at least 1ms, as 500ms");
    }

    private static <T> T read(
            Map<String, String> metadata,
            String field,
            T otherwise,
            Function<String, T> parser,
            Predicate<T> isValid,
            String expected) {
        String text = metadata.get(field);
        if (text == null) {
            return otherwise;
        }
        String problem =
                "metadata field '" + field + "' of the subscription has '" + text + "' (expected: " + expected + ")";
        T value;
        try {
            value = parser.apply(text.strip());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem, e);
        }
        if (!isValid.test(value)) {
            throw new IllegalArgumentException(problem);
        }
        return value;
    }
}
