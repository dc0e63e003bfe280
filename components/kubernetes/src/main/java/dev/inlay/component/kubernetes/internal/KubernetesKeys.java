package dev.inlay.component.kubernetes.internal;

import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.internal.crypto.CryptoThreads;
import dev.inlay.internal.crypto.KeyFiles;
import dev.inlay.internal.crypto.LocalKey;
import dev.inlay.internal.crypto.LocalKeyProvider;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Keys in the Secrets of a cluster, named {@code namespace/secret/entry} or {@code secret/entry}. They are read for each message. */
final class KubernetesKeys extends LocalKeyProvider {

    private final KubernetesSecretStore secrets;
    private final String defaultNamespace;

    /** @param defaultNamespace empty if there is none */
    KubernetesKeys(KubernetesSecretStore secrets, String defaultNamespace) {
        this.secrets = secrets;
        this.defaultNamespace = defaultNamespace;
    }

    @Override
    public Mono<Void> init() {
        return secrets.init();
    }

    @Override
    protected Mono<LocalKey> key(String name, KeyWrapAlgorithm algorithm) {
        String[] parts = name.split("/", -1);
        if (parts.length < 2 || parts.length > 3) {
            throw LocalKey.unusable(name, "is not in a valid format (expected: namespace/secret/key or secret/key)");
        }
        String namespace = parts.length == 3 ? parts[0] : defaultNamespace;
        String secret = parts[parts.length - 2];
        String entry = parts[parts.length - 1];
        if (namespace.isEmpty()) {
            throw LocalKey.unusable(name, "has no namespace (expected: namespace/secret/key, or defaultNamespace)");
        } else if (!Names.isValid(namespace) || !Names.isValid(secret)) {
            throw LocalKey.unusable(name, "names no Secret (expected: lower case letters, digits, '-' and '.')");
        }
        return secrets.getBytes(secret, Map.of("namespace", namespace))
                .<byte[]>mapNotNull(entries -> entries.get(entry))
                .switchIfEmpty(Mono.error(() -> LocalKey.unusable(
                        name, "is not found (expected: an entry of a Secret in the namespace " + namespace + ")")))
                // As in Dapr, the name of the entry does not decide the form.
                .flatMap(content -> CryptoThreads.call(() -> KeyFiles.parse(name, "", content)));
    }

    @Override
    public Mono<Void> close() {
        return secrets.close();
    }
}
