package dev.inlay.component.middleware.internal.oauth;

import org.jspecify.annotations.Nullable;

/** An identity provider did not return a token or key. The message contains no secret. */
final class OAuthException extends RuntimeException {

    OAuthException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    OAuthException(String message) {
        this(message, null);
    }
}
