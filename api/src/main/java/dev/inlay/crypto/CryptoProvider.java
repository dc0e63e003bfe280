package dev.inlay.crypto;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentCategory;
import reactor.core.publisher.Mono;

/**
 * The interface of cryptography components. Each message is encrypted with a random file key of its own; a provider wraps and unwraps that
 * key with one of its named keys. It never sees the message and never hands out its keys, so they can stay in a key vault.
 *
 * <p>Both operations fail with {@link UnusableKeyException} if there is no key with this name, or if it does not suit the operation or
 * the algorithm. A key name may come from an encrypted message, before that is authenticated: it is untrusted input.
 */
@ComponentCategory("crypto")
public interface CryptoProvider extends Component {

    /** Encrypts a file key, which has 32 bytes. */
    Mono<byte[]> wrapKey(String keyName, KeyWrapAlgorithm algorithm, byte[] fileKey);

    /**
     * Decrypts a file key.
     *
     * @return empty if these bytes were not wrapped with this key. An error must not depend on them, or it could be a padding oracle
     */
    Mono<byte[]> unwrapKey(String keyName, KeyWrapAlgorithm algorithm, byte[] wrappedKey);
}
