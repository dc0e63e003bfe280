package dev.inlay.internal.state;

import dev.inlay.state.StoredValue;
import java.time.Duration;
import reactor.core.publisher.Mono;

/** A state store whose values can expire although it does not report {@link StoredValue#expiresAt}. */
public interface ExpiryLookup {

    /** Empty if the value does not expire; zero if there is no value. */
    Mono<Duration> timeToLive(String key);
}
