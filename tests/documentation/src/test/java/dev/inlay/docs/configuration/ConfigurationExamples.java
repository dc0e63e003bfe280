package dev.inlay.docs.configuration;

import dev.inlay.configuration.BlockingConfigurationClient.Subscription;
import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;

/** Ways to use the client. */
record ConfigurationExamples(ConfigurationClient configuration) {

    Map<String, ConfigurationItem> read() {
        Map<String, ConfigurationItem> items = configuration.blocking().get("configstore", "order-limit", "currency");
        return items;
    }

    Flux<Map<String, ConfigurationItem>> follow() {
        Flux<Map<String, ConfigurationItem>> limits = configuration.subscribe("configstore", "order-limit");
        return limits;
    }

    Subscription fill(List<String> keys, Map<String, ConfigurationItem> cache) {
        Subscription subscription = configuration.blocking().subscribe("configstore", keys, cache::putAll);
        return subscription;
    }
}
