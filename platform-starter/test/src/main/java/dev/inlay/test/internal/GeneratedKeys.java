package dev.inlay.test.internal;

import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.internal.crypto.CryptoThreads;
import dev.inlay.internal.crypto.LocalKey;
import dev.inlay.internal.crypto.LocalKeyProvider;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPairGenerator;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.KeyGenerator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Has a key for every name. All names share one RSA key, because an application may name its public and its private part differently. */
final class GeneratedKeys extends LocalKeyProvider {

    private final Map<String, Key> aes = new HashMap<>();
    private @Nullable Key rsa;

    @Override
    protected Mono<LocalKey> key(String name, KeyWrapAlgorithm algorithm) {
        return CryptoThreads.call(
                () -> LocalKey.of(name, algorithm == KeyWrapAlgorithm.RSA_OAEP_256 ? rsaKey() : aesKey(name)));
    }

    private synchronized Key aesKey(String name) throws GeneralSecurityException {
        KeyGenerator generator = KeyGenerator.getInstance("AES");
        generator.init(256);
        return aes.computeIfAbsent(name, unknown -> generator.generateKey());
    }

    private synchronized Key rsaKey() throws GeneralSecurityException {
        if (rsa == null) {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(2048);
            rsa = generator.generateKeyPair().getPrivate();
        }
        return rsa;
    }
}
