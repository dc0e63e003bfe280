package dev.inlay.docs.configuration;

import dev.inlay.configuration.BlockingConfigurationClient;
import dev.inlay.configuration.BlockingConfigurationClient.Subscription;
import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;

/** Ways to use the client. */
record ConfigurationExamples(BlockingConfigurationClient configuration, ConfigurationClient reactive) {

    Map<String, ConfigurationItem> read() {
        Map<String, ConfigurationItem> items = configuration.get("configstore", "order-limit", "currency");
        return items;
    }

    Flux<Map<String, ConfigurationItem>> follow() {
        Flux<Map<String, ConfigurationItem>> limits = reactive.subscribe("configstore", "order-limit");
        return limits;
    }

    Subscription fill(List<String> keys, Map<String, ConfigurationItem> cache) {
        Subscription subscription = configuration.subscribe("configstore", keys, cache::putAll);
        return subscription;
    }
}
