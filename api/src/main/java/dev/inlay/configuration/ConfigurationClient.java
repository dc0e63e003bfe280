package dev.inlay.configuration;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A reactive client that reads items from a configuration store and subscribes to their changes. The client cannot
 * write items.
 *
 * <p>The starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 * To use the items as Spring properties, import the store with {@code spring.config.import} instead.
 *
 * <p>A method sends its request when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. Any request can also fail with an {@link dev.inlay.error.InlayException} that has the code
 * {@link dev.inlay.error.ConfigurationError#STORES_NOT_CONFIGURED} if the application has no configuration store, or
 * {@link dev.inlay.error.ConfigurationError#STORE_NOT_FOUND} if no store has the name. The client is thread-safe.
 */
public interface ConfigurationClient {

    /**
     * Reads the current items of some keys.
     *
     * @param store the name of the configuration store's component
     * @param keys the keys of the items, or none for all items
     * @return the items by key. Keys that do not exist are left out
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.ConfigurationError#GET} if the store cannot be
     *     read
     */
    default Mono<Map<String, ConfigurationItem>> get(String store, String... keys) {
        return get(store, List.of(keys), Map.of());
    }

    /**
     * Reads the current items of some keys.
     *
     * @param store the name of the configuration store's component
     * @param keys the keys of the items, or none for all items
     * @param metadata store-specific settings
     * @return the items by key. Keys that do not exist are left out
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.ConfigurationError#GET} if the store cannot be
     *     read
     */
    Mono<Map<String, ConfigurationItem>> get(String store, Collection<String> keys, Map<String, String> metadata);

    /**
     * Subscribes to the items of some keys. The first element has the current items, and each later element has the
     * items that have changed. A deleted key has the item {@link ConfigurationItem#DELETED}.
     *
     * <p>Only the start of the subscription can fail. After that, the subscription survives lost connections and
     * reloads of the store. The latest value of each key always arrives, but intermediate values are skipped while the
     * store or the subscriber is not ready.
     *
     * @param store the name of the configuration store's component
     * @param keys the keys of the items, or none for all items
     * @return a {@code Flux} of items by key, which completes when the runtime stops
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.ConfigurationError#SUBSCRIBE} if the
     *     subscription cannot be started
     */
    default Flux<Map<String, ConfigurationItem>> subscribe(String store, String... keys) {
        return subscribe(store, List.of(keys), Map.of());
    }

    /**
     * Subscribes to the items of some keys. The first element has the current items, and each later element has the
     * items that have changed. A deleted key has the item {@link ConfigurationItem#DELETED}.
     *
     * <p>Only the start of the subscription can fail. After that, the subscription survives lost connections and
     * reloads of the store. The latest value of each key always arrives, but intermediate values are skipped while the
     * store or the subscriber is not ready.
     *
     * @param store the name of the configuration store's component
     * @param keys the keys of the items, or none for all items
     * @param metadata store-specific settings, such as {@code pgNotifyChannel}
     * @return a {@code Flux} of items by key, which completes when the runtime stops
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.ConfigurationError#SUBSCRIBE} if the
     *     subscription cannot be started
     */
    Flux<Map<String, ConfigurationItem>> subscribe(String store, Collection<String> keys, Map<String, String> metadata);

    /** {@return a client whose methods block until they have their result} */
    BlockingConfigurationClient blocking();
}
