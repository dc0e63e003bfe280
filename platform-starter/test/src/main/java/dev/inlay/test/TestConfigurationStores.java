package dev.inlay.test;

import dev.inlay.component.local.internal.configuration.InMemoryConfigurationStore;
import dev.inlay.configuration.ConfigurationItem;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A test bean that changes the items of configuration stores of the type {@code configuration.in-memory}.
 *
 * <p>The bean is available with {@link InlayTest @InlayTest} or {@link AutoConfigureInlay @AutoConfigureInlay}. Each
 * method returns after the subscribers have handled the change, so a property that is imported from the store already
 * has its new value. The changes are undone before the next test.
 */
public final class TestConfigurationStores {

    private final VirtualScheduler scheduler;
    private final Map<String, InMemoryConfigurationStore> stores = new ConcurrentHashMap<>();
    private final Map<String, Map<String, ConfigurationItem>> snapshot = new ConcurrentHashMap<>();

    TestConfigurationStores(VirtualScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Creates or replaces an item that has no version and no metadata.
     *
     * @param store the name of the store's component
     * @param key the key of the item
     * @param value the new value
     * @throws IllegalArgumentException if no in-memory configuration store has the name
     */
    public void set(String store, String key, String value) {
        set(store, key, ConfigurationItem.of(value));
    }

    /**
     * Creates or replaces an item, including its version and metadata.
     *
     * @param store the name of the store's component
     * @param key the key of the item
     * @param item the new item
     * @throws IllegalArgumentException if no in-memory configuration store has the name
     */
    public void set(String store, String key, ConfigurationItem item) {
        InMemoryConfigurationStore found = stores.get(store);
        if (found == null) {
            throw new IllegalArgumentException(
                    "there is no configuration store '" + store + "' in memory (cure: set the property"
                            + " inlay.components." + store + ".type=configuration.in-memory in the test)");
        }
        found.set(key, item);
        scheduler.advance(Duration.ZERO);
    }

    /**
     * Deletes an item.
     *
     * @param store the name of the store's component
     * @param key the key of the item
     * @throws IllegalArgumentException if no in-memory configuration store has the name
     */
    public void delete(String store, String key) {
        set(store, key, ConfigurationItem.DELETED);
    }

    void register(String name, InMemoryConfigurationStore store) {
        stores.put(name, store);
    }

    void takeSnapshot() {
        stores.forEach((name, store) -> snapshot.put(name, store.items()));
    }

    void restoreSnapshot() {
        stores.forEach((name, store) -> {
            Map<String, ConfigurationItem> current = store.items();
            Map<String, ConfigurationItem> restored = new HashMap<>(snapshot.getOrDefault(name, Map.of()));
            current.keySet().forEach(key -> restored.putIfAbsent(key, ConfigurationItem.DELETED));
            restored.entrySet().removeAll(current.entrySet());
            restored.forEach(store::set);
        });
    }
}
