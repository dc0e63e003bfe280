package dev.inlay.configuration;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A blocking client that reads items from a configuration store and subscribes to their changes, for Spring MVC and
 * other code that may block.
 *
 * <p>Inject it, or call {@link ConfigurationClient#blocking()}. The documentation of {@link ConfigurationClient} describes the
 * errors that any request can have. In WebFlux code, use that client instead: this one throws an
 * {@link IllegalStateException} on an event loop thread. The client is thread-safe.
 */
public interface BlockingConfigurationClient {

    /**
     * Reads the current items of some keys.
     *
     * @param store the name of the configuration store's component
     * @param keys the keys of the items, or none for all items
     * @return the items by key. Keys that do not exist are left out
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.ConfigurationError#GET} if the store cannot be
     *     read
     */
    default Map<String, ConfigurationItem> get(String store, String... keys) {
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
    Map<String, ConfigurationItem> get(String store, Collection<String> keys, Map<String, String> metadata);

    /**
     * Subscribes a listener to the items of some keys. The listener is first called with the current items, on the
     * calling thread. It is then called with the items that have changed, with the guarantees of
     * {@link ConfigurationClient#subscribe(String, Collection, Map)}.
     *
     * <p>The later calls are made one at a time, on a thread that may block. An exception from such a call is logged.
     *
     * @param store the name of the configuration store's component
     * @param keys the keys of the items, or none for all items
     * @param listener the listener, which gets the items by key. A deleted key has the item
     *     {@link ConfigurationItem#DELETED}
     * @return the subscription, which the caller closes to stop the calls
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.ConfigurationError#SUBSCRIBE} if the
     *     subscription cannot be started
     */
    default Subscription subscribe(
            String store, Collection<String> keys, Consumer<Map<String, ConfigurationItem>> listener) {
        return subscribe(store, keys, Map.of(), listener);
    }

    /**
     * Subscribes a listener to the items of some keys. The listener is first called with the current items, on the
     * calling thread. It is then called with the items that have changed, with the guarantees of
     * {@link ConfigurationClient#subscribe(String, Collection, Map)}.
     *
     * <p>The later calls are made one at a time, on a thread that may block. An exception from such a call is logged.
     *
     * @param store the name of the configuration store's component
     * @param keys the keys of the items, or none for all items
     * @param metadata store-specific settings, such as {@code pgNotifyChannel}
     * @param listener the listener, which gets the items by key. A deleted key has the item
     *     {@link ConfigurationItem#DELETED}
     * @return the subscription, which the caller closes to stop the calls
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.ConfigurationError#SUBSCRIBE} if the
     *     subscription cannot be started
     */
    Subscription subscribe(
            String store,
            Collection<String> keys,
            Map<String, String> metadata,
            Consumer<Map<String, ConfigurationItem>> listener);

    /** The subscription of a listener, which lasts until it is closed or the runtime stops. */
    interface Subscription extends AutoCloseable {

        /** Ends the subscription. This method does not wait for a call of the listener that is in progress. */
        @Override
        void close();
    }
}
