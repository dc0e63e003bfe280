package dev.inlay.component.mdns.internal;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Limits multicast responses to fifty a second. Every host receives a response, so one response serves all queries
 * before it.
 *
 * <p>Thread-safe. Callers pass the time.
 */
final class ResponseLimit {

    /** The shortest time between two responses. */
    static final Duration INTERVAL = Duration.ofMillis(20);

    /** The time of the last response, which may be in the future. */
    private Instant lastResponse = Instant.MIN;

    /** How long to wait before the response; null if another one is already due. */
    synchronized @Nullable Duration delay(Instant now) {
        if (lastResponse.isAfter(now)) {
            return null;
        }
        boolean isFree =
                lastResponse.equals(Instant.MIN) || !lastResponse.plus(INTERVAL).isAfter(now);
        lastResponse = isFree ? now : lastResponse.plus(INTERVAL);
        return Duration.between(now, lastResponse);
    }
}
