package dev.inlay.configuration;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Reads items from configuration stores, and subscribes to their changes. Where a method takes keys, no keys mean all keys.
 *
 * <p>Fails with an {@link dev.inlay.error.InlayException} with a code of {@link dev.inlay.error.ConfigurationError}. Thread-safe.
 * Requests are sent on subscription.
 */
public interface ConfigurationClient {

    /** The items by key, without the keys that do not exist. */
    default Mono<Map<String, ConfigurationItem>> get(String store, String... keys) {
        return get(store, List.of(keys), Map.of());
    }

    /**
     * The items by key, without the keys that do not exist.
     *
     * @param metadata passed to the store
     */
    Mono<Map<String, ConfigurationItem>> get(String store, Collection<String> keys, Map<String, String> metadata);

    /** See {@link #subscribe(String, Collection, Map)}. */
    default Flux<Map<String, ConfigurationItem>> subscribe(String store, String... keys) {
        return subscribe(store, List.of(keys), Map.of());
    }

    /**
     * The current items, as from {@link #get}, and then those that change. A deleted key has {@link ConfigurationItem#DELETED}.
     *
     * <p>Only the start can fail. After that, the subscription outlasts lost connections and reloads of the store, and completes when
     * the runtime stops. The last value of each key always arrives; values that were replaced while the store or the subscriber was
     * not ready are skipped.
     *
     * @param metadata passed to the store, as {@code pgNotifyChannel}
     */
    Flux<Map<String, ConfigurationItem>> subscribe(String store, Collection<String> keys, Map<String, String> metadata);

    /** The blocking variant of this client. */
    BlockingConfigurationClient blocking();
}
