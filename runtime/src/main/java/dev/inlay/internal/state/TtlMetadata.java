package dev.inlay.internal.state;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The TTL of a write. It is in the request itself or, as in Dapr's API, in its metadata. */
final class TtlMetadata {

    private static final String NAME = "ttlInSeconds";

    private TtlMetadata() {}

    /**
     * The TTL in whole seconds; null for the store's default, zero for never.
     *
     * @throws IllegalArgumentException if the metadata contains anything but a whole number of at least -1
     */
    static @Nullable Duration of(@Nullable Duration requested, Map<String, String> metadata) {
        if (requested != null) {
            Duration ttl = Durations.boundedTtl(requested);
            // Rounded up, because zero would mean that the value never expires.
            return ttl.getNano() == 0 ? ttl : Duration.ofSeconds(ttl.getSeconds() + 1);
        }
        String text = metadata.get(NAME);
        if (text == null || text.isEmpty()) {
            return null;
        }
        long seconds = parse(text);
        return seconds <= 0 ? Duration.ZERO : Duration.ofSeconds(seconds);
    }

    private static long parse(String text) {
        try {
            int seconds = Integer.parseInt(text);
            if (seconds >= -1) {
                return seconds;
            }
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(fault(text), e);
        }
        throw new IllegalArgumentException(fault(text));
    }

    private static String fault(String text) {
        return "metadata " + NAME + " has '" + text
                + "' (expected: a whole number of seconds; 0 or -1 for a value without end)";
    }
}
