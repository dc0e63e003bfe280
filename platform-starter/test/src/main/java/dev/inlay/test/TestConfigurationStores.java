package dev.inlay.test;

import dev.inlay.component.local.configuration.InMemoryConfigurationStore;
import dev.inlay.configuration.ConfigurationItem;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Changes the items of configuration stores of the type {@code configuration.in-memory}. Each method returns when the subscribers have
 * handled the change, so an imported property has its new value. The next test starts with the items from before the first.
 */
public final class TestConfigurationStores {

    private final VirtualScheduler scheduler;
    private final Map<String, InMemoryConfigurationStore> stores = new ConcurrentHashMap<>();
    private final Map<String, Map<String, ConfigurationItem>> snapshot = new ConcurrentHashMap<>();

    TestConfigurationStores(VirtualScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Sets an item without version and metadata. */
    public void set(String store, String key, String value) {
        set(store, key, ConfigurationItem.of(value));
    }

    /** Sets an item. */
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

    /** Deletes an item. */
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
