package dev.inlay.internal.crypto;

import dev.inlay.crypto.CryptoProvider;
import dev.inlay.crypto.KeyWrapAlgorithm;
import reactor.core.publisher.Mono;

/** A provider that gets its keys from somewhere and applies them in this process. */
public abstract class LocalKeyProvider implements CryptoProvider {

    /** The key with this name. Fails with {@link dev.inlay.crypto.UnusableKeyException} if there is none. */
    protected abstract Mono<LocalKey> key(String name, KeyWrapAlgorithm algorithm);

    @Override
    public final Mono<byte[]> wrapKey(String keyName, KeyWrapAlgorithm algorithm, byte[] fileKey) {
        return Mono.defer(() -> key(keyName, algorithm))
                .flatMap(key -> CryptoThreads.call(() -> key.wrap(algorithm, fileKey)));
    }

    @Override
    public final Mono<byte[]> unwrapKey(String keyName, KeyWrapAlgorithm algorithm, byte[] wrappedKey) {
        return Mono.defer(() -> key(keyName, algorithm))
                .flatMap(key -> CryptoThreads.call(() -> key.unwrap(algorithm, wrappedKey)))
                .filter(fileKey -> fileKey.length > 0);
    }
}
