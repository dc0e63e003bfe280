package dev.inlay.secret;

import java.util.Map;

/**
 * A blocking client that reads secrets from a secret store, for Spring MVC and other code that may block.
 *
 * <p>Inject it, or call {@link SecretClient#blocking()}. The documentation of {@link SecretClient} describes the errors that
 * any request can have. In WebFlux code, use that client instead: this one throws an {@link IllegalStateException} on
 * an event loop thread. The client is thread-safe.
 */
public interface BlockingSecretClient {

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
    Map<String, String> get(String store, String name);

    /**
     * Reads all secrets of a store that the application may read. Secrets that the secret scopes forbid are left out.
     *
     * @param store the name of the secret store's component
     * @return the entries of each secret, by the name of the secret
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.SecretError#GET} if the store fails
     */
    Map<String, Map<String, String>> getAll(String store);
}
