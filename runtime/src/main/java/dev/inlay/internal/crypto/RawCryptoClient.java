package dev.inlay.internal.crypto;

import dev.inlay.crypto.CryptoClient;

/** What Dapr's API needs besides {@link CryptoClient}. Thread-safe. */
public interface RawCryptoClient {

    /** @throws dev.inlay.error.InlayException if there is no provider with this name */
    void checkProvider(String provider);
}
