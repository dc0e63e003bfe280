package dev.inlay.configuration;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A blocking {@link ConfigurationClient} for servlet applications and virtual threads. Throws {@link IllegalStateException} when called
 * on an event loop.
 */
public interface BlockingConfigurationClient {

    /** The items by key, without the keys that do not exist. No keys mean all keys. */
    default Map<String, ConfigurationItem> get(String store, String... keys) {
        return get(store, List.of(keys), Map.of());
    }

    /** See {@link ConfigurationClient#get(String, Collection, Map)}. */
    Map<String, ConfigurationItem> get(String store, Collection<String> keys, Map<String, String> metadata);

    /** See {@link #subscribe(String, Collection, Map, Consumer)}. */
    default Subscription subscribe(
            String store, Collection<String> keys, Consumer<Map<String, ConfigurationItem>> listener) {
        return subscribe(store, keys, Map.of(), listener);
    }

    /**
     * Calls the listener with the current items on this thread, and later with those that change, as {@link
     * ConfigurationClient#subscribe(String, Collection, Map)} has them. The later calls are made one at a time, on a thread that may
     * block; an exception from one of them is logged.
     */
    Subscription subscribe(
            String store,
            Collection<String> keys,
            Map<String, String> metadata,
            Consumer<Map<String, ConfigurationItem>> listener);

    /** A subscription, which lasts until it is closed or the runtime stops. */
    interface Subscription extends AutoCloseable {

        /** Ends the subscription. Does not wait for a call of the listener that is in progress. */
        @Override
        void close();
    }
}
