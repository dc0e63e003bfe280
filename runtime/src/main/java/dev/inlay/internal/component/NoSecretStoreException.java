package dev.inlay.internal.component;

import org.jspecify.annotations.Nullable;

/** A component cannot start, because its secret store is not loaded. As in Dapr, the application runs without it. */
final class NoSecretStoreException extends RuntimeException {

    NoSecretStoreException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether this is the reason for the failure of an initialization. */
    static boolean isCauseOf(Throwable failure) {
        return failure.getCause() instanceof NoSecretStoreException;
    }
}
