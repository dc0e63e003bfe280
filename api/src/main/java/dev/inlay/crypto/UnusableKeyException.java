package dev.inlay.crypto;

import dev.inlay.error.CryptoError;
import dev.inlay.error.InlayException;

/**
 * A {@link CryptoProvider} works, but has no such key, or the key does not suit the operation. The call is not retried and does not count
 * for the circuit breaker.
 */
public final class UnusableKeyException extends InlayException {

    /**
     * Creates the exception.
     *
     * @param message names the key and what is wrong with it, without key material
     */
    public UnusableKeyException(String message) {
        super(CryptoError.KEY, message);
    }
}
