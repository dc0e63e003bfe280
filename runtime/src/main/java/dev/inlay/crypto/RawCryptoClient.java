package dev.inlay.crypto;

import dev.inlay.annotation.InternalApi;

/** What Dapr's API needs besides {@link CryptoClient}. Thread-safe. */
@InternalApi
public interface RawCryptoClient {

    /** @throws dev.inlay.error.InlayException if there is no provider with this name */
    void checkProvider(String provider);
}
