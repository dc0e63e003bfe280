package dev.inlay.component.middleware.internal.oauth;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An access token.
 *
 * @param header the value of the header field: {@code Bearer …}
 * @param lifetime how long it is valid; null if the provider does not specify it
 */
record Token(String header, @Nullable Duration lifetime) {

    @Override
    public String toString() {
        return "a token";
    }
}
