package dev.inlay.component.local.internal.configuration;

import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.configuration.ConfigurationStoreKit;
import java.util.Map;

class InMemoryConfigurationStoreKitTests extends ConfigurationStoreKit {

    @Override
    protected ConfigurationStore createStore() {
        return TestManifest.of("configuration.in-memory").create(ConfigurationStore.class);
    }

    @Override
    protected void write(Map<String, ConfigurationItem> items) {
        items.forEach(((InMemoryConfigurationStore) component())::set);
    }
}
