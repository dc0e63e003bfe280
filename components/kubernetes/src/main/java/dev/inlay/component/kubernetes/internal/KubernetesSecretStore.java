package dev.inlay.component.kubernetes.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.secret.SecretStore;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Reads secrets of a Kubernetes cluster. The namespace is the one in the metadata of the request, else the store's
 * {@code defaultNamespace}, else the namespace of the application. The service account of the pod needs the permission
 * to read them.
 */
final class KubernetesSecretStore implements SecretStore {

    private final Supplier<PodCredentials> access;
    private final Function<PodCredentials, KubernetesApiServer> connect;
    private final String defaultNamespace;
    private volatile @Nullable KubernetesApiServer server;

    /**
     * @param access finds the API server; throws {@link InvalidComponentException} outside of a cluster
     * @param defaultNamespace the namespace of requests without one; empty if there is none
     */
    KubernetesSecretStore(
            Supplier<PodCredentials> access,
            Function<PodCredentials, KubernetesApiServer> connect,
            String defaultNamespace) {
        this.access = access;
        this.connect = connect;
        this.defaultNamespace = defaultNamespace;
    }

    @Override
    public Mono<Void> init() {
        return Mono.fromCallable(() -> {
                    PodCredentials found = access.get();
                    found.check();
                    KubernetesApiServer made = connect.apply(found);
                    server = made;
                    return made;
                })
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(KubernetesApiServer::prepare);
    }

    @Override
    public Mono<Map<String, String>> get(String name, Map<String, String> metadata) {
        return getBytes(name, metadata).map(KubernetesSecretStore::texts);
    }

    Mono<Map<String, byte[]>> getBytes(String name, Map<String, String> metadata) {
        return Mono.defer(() -> server().get(path(metadata) + "/" + Names.checked("secret", name)))
                .map(KubernetesSecretStore::entries);
    }

    @Override
    public Mono<Map<String, Map<String, String>>> getAll(Map<String, String> metadata) {
        return Mono.defer(() -> server().get(path(metadata))).map(list -> {
            Map<String, Map<String, String>> secrets = new HashMap<>();
            if (list.get("items") instanceof List<?> items) {
                items.forEach(item -> addTo(secrets, item));
            }
            return secrets;
        });
    }

    private static void addTo(Map<String, Map<String, String>> secrets, @Nullable Object item) {
        if (item instanceof Map<?, ?> secret
                && secret.get("metadata") instanceof Map<?, ?> metadata
                && metadata.get("name") instanceof String name) {
            secrets.put(name, texts(entries(secret)));
        }
    }

    private static Map<String, String> texts(Map<String, byte[]> entries) {
        Map<String, String> texts = new HashMap<>();
        entries.forEach((key, value) -> texts.put(key, new String(value, StandardCharsets.UTF_8)));
        return texts;
    }

    private static Map<String, byte[]> entries(Map<?, ?> secret) {
        Map<String, byte[]> entries = new HashMap<>();
        if (secret.get("data") instanceof Map<?, ?> data) {
            data.forEach((key, value) ->
                    entries.put(String.valueOf(key), Base64.getDecoder().decode(String.valueOf(value))));
        }
        return entries;
    }

    private String path(Map<String, String> metadata) {
        String asked = metadata.getOrDefault("namespace", "");
        String namespace = asked.isEmpty() ? defaultNamespace : asked;
        if (namespace.isEmpty()) {
            throw new InlayException(
                    CommonError.BAD_REQUEST,
                    "namespace is missing on metadata and NAMESPACE env variable (expected: metadata.namespace in the"
                            + " request, defaultNamespace in the store, or the variable)");
        }
        return "/api/v1/namespaces/" + Names.checked("namespace", namespace) + "/secrets";
    }

    private KubernetesApiServer server() {
        return Objects.requireNonNull(server, "the store has been initialised");
    }

    @Override
    public Mono<Void> close() {
        KubernetesApiServer open = server;
        server = null;
        return open == null ? Mono.empty() : open.close();
    }
}
