package dev.inlay.secret;

import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * A reactive client that reads secrets from a secret store, such as Vault or the secrets of Kubernetes.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 * To use secrets as Spring properties, import the store with {@code spring.config.import} instead. The secret scopes in
 * the application's Configuration manifest can restrict which secrets the client may read.
 *
 * <p>A method sends its request when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. Any request can also fail with an {@link dev.inlay.error.InlayException} that has the code
 * {@link dev.inlay.error.SecretError#STORES_NOT_CONFIGURED} if the application has no secret store, or
 * {@link dev.inlay.error.SecretError#STORE_NOT_FOUND} if no store has the name. The client is thread-safe.
 */
public interface SecretClient {

    /**
     * Reads a secret. A secret is a map, because stores such as Vault keep several entries in one secret. Other stores
     * return a single entry, whose key is the name of the secret.
     *
     * @param store the name of the secret store's component
     * @param name the name of the secret
     * @return the entries of the secret
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.SecretError#GET} if the secret does not exist
     *     or the store fails, and with {@link dev.inlay.error.SecretError#DENIED} if the secret scopes forbid reading
     *     it
     */
    default Mono<Map<String, String>> get(String store, String name) {
        return get(store, name, Map.of());
    }

    /**
     * Reads a secret. A secret is a map, because stores such as Vault keep several entries in one secret. Other stores
     * return a single entry, whose key is the name of the secret.
     *
     * @param store the name of the secret store's component
     * @param name the name of the secret
     * @param metadata store-specific settings, such as {@code version_id}
     * @return the entries of the secret
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.SecretError#GET} if the secret does not exist
     *     or the store fails, and with {@link dev.inlay.error.SecretError#DENIED} if the secret scopes forbid reading
     *     it
     */
    Mono<Map<String, String>> get(String store, String name, Map<String, String> metadata);

    /**
     * Reads all secrets of a store that the application may read. Secrets that the secret scopes forbid are left out.
     *
     * @param store the name of the secret store's component
     * @return the entries of each secret, by the name of the secret
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.SecretError#GET} if the store fails
     */
    default Mono<Map<String, Map<String, String>>> getAll(String store) {
        return getAll(store, Map.of());
    }

    /**
     * Reads all secrets of a store that the application may read. Secrets that the secret scopes forbid are left out.
     *
     * @param store the name of the secret store's component
     * @param metadata store-specific settings
     * @return the entries of each secret, by the name of the secret
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.SecretError#GET} if the store fails
     */
    Mono<Map<String, Map<String, String>>> getAll(String store, Map<String, String> metadata);

    /** {@return a client whose methods block until they have their result} */
    BlockingSecretClient blocking();
}
