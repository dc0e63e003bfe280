package dev.inlay.component.kafka.internal;

import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.delivery.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * When a message that has failed is retried, and when it is given up.
 *
 * @param maxRetries negative for no limit
 * @param maxElapsed since the first failure; zero for no limit
 */
record Redelivery(Backoff backoff, long maxRetries, Duration maxElapsed) {

    static final String ENABLED = "consumeRetryEnabled";
    private static final String INTERVAL = "consumeRetryInterval";
    private static final String POLICY = "backOffPolicy";
    private static final String DURATION = "backOffDuration";
    private static final String INITIAL_INTERVAL = "backOffInitialInterval";
    private static final String MAX_INTERVAL = "backOffMaxInterval";
    private static final String MULTIPLIER = "backOffMultiplier";
    private static final String MAX_ELAPSED = "backOffMaxElapsedTime";
    private static final String MAX_RETRIES = "backOffMaxRetries";
    private static final String JITTER = "backOffRandomizationFactor";

    /** They have no defaults here, because any of them replaces {@code consumeRetryInterval}. */
    private static final List<MetadataField> BACK_OFF = List.of(
            MetadataField.string(POLICY).oneOf("constant", "exponential"),
            MetadataField.duration(DURATION),
            MetadataField.duration(INITIAL_INTERVAL),
            MetadataField.duration(MAX_INTERVAL),
            MetadataField.string(MULTIPLIER),
            MetadataField.duration(MAX_ELAPSED),
            MetadataField.number(MAX_RETRIES),
            MetadataField.string(JITTER));

    static final List<MetadataField> FIELDS = Stream.concat(
                    Stream.of(
                            MetadataField.bool(ENABLED).withDefault("true"),
                            MetadataField.duration(INTERVAL).withDefault("100ms")),
                    BACK_OFF.stream())
            .toList();

    /** Whether a message that has failed is delivered again at all. */
    boolean retries() {
        return maxRetries != 0;
    }

    /**
     * The defaults are Dapr's, except that no message is given up unless the manifest sets a limit.
     *
     * @throws InvalidComponentException if a value is invalid
     */
    static Redelivery of(ComponentMetadata metadata) {
        Long retries = metadata.number(MAX_RETRIES);
        return new Redelivery(
                backoff(metadata),
                !metadata.flag(ENABLED) ? 0 : retries == null ? -1 : retries,
                isExponential(metadata) ? duration(metadata, MAX_ELAPSED, Duration.ZERO) : Duration.ZERO);
    }

    /** The fields of the manifest that do not apply. */
    static Stream<String> ignored(ComponentMetadata metadata) {
        List<String> unused = isExponential(metadata)
                ? List.of(DURATION, JITTER)
                : List.of(INITIAL_INTERVAL, MAX_INTERVAL, MULTIPLIER, MAX_ELAPSED, JITTER);
        return present(metadata).filter(name -> !metadata.flag(ENABLED) || unused.contains(name));
    }

    Redelivery withoutLimit() {
        return new Redelivery(backoff, -1, Duration.ZERO);
    }

    /** @param elapsed since the first failure */
    boolean givesUp(long failures, Duration elapsed) {
        return (maxRetries >= 0 && failures > maxRetries)
                || (!maxElapsed.isZero() && elapsed.compareTo(maxElapsed) >= 0);
    }

    private static Stream<String> present(ComponentMetadata metadata) {
        return BACK_OFF.stream().map(MetadataField::name).filter(name -> metadata.find(name) != null);
    }

    private static boolean isExponential(ComponentMetadata metadata) {
        return "exponential".equalsIgnoreCase(metadata.find(POLICY));
    }

    private static Backoff backoff(ComponentMetadata metadata) {
        if (isExponential(metadata)) {
            return new Backoff(
                    duration(metadata, INITIAL_INTERVAL, Duration.ofMillis(500)),
                    duration(metadata, MAX_INTERVAL, Duration.ofMinutes(1)),
                    multiplier(metadata));
        } else if (present(metadata).findAny().isPresent()) {
            return Backoff.constant(duration(metadata, DURATION, Duration.ofSeconds(5)));
        }
        Backoff standard = Backoff.STANDARD;
        return new Backoff(duration(metadata, INTERVAL, standard.first()), standard.max(), standard.multiplier());
    }

    /** As in Dapr, a number without unit means milliseconds here. A negative duration counts as zero. */
    private static Duration duration(ComponentMetadata metadata, String field, Duration otherwise) {
        String text = metadata.find(field);
        Duration value = text != null && text.strip().matches("\\d{1,18}")
                ? Duration.ofMillis(Long.parseLong(text.strip()))
                : metadata.duration(field, otherwise);
        return value.isNegative() ? Duration.ZERO : value;
    }

    private static double multiplier(ComponentMetadata metadata) {
        String text = metadata.find(MULTIPLIER);
        if (text == null) {
            return 1.5;
        } else if (text.strip().matches("[1-9]\\d*(\\.\\d*)?")) {
            return Double.parseDouble(text);
        }
        throw new InvalidComponentException(
                "metadata field '" + MULTIPLIER + "' has '" + text + "' (expected: a number, at least 1)");
    }
}
