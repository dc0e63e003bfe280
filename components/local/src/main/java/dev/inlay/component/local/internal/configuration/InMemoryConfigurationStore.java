package dev.inlay.component.local.internal.configuration;

import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;

/** Items in memory, which a test sets. */
public final class InMemoryConfigurationStore implements ConfigurationStore {

    private final Map<String, ConfigurationItem> items = new ConcurrentHashMap<>();
    private final Set<FluxSink<Set<String>>> watchers = ConcurrentHashMap.newKeySet();

    /** Sets an item, or deletes it if it is {@link ConfigurationItem#DELETED}. */
    public void set(String key, ConfigurationItem item) {
        if (item.isDeleted()) {
            items.remove(key);
        } else {
            items.put(key, item);
        }
        watchers.forEach(watcher -> watcher.next(Set.of(key)));
    }

    /** A copy of all items. */
    public Map<String, ConfigurationItem> items() {
        return Map.copyOf(items);
    }

    @Override
    public Mono<Map<String, ConfigurationItem>> get(Set<String> keys, Map<String, String> metadata) {
        return Mono.fromSupplier(() -> items.entrySet().stream()
                .filter(item -> keys.isEmpty() || keys.contains(item.getKey()))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    @Override
    public Flux<Set<String>> watch(Set<String> keys, Map<String, String> metadata) {
        return Flux.create(watcher -> {
            watchers.add(watcher);
            watcher.onDispose(() -> watchers.remove(watcher));
            watcher.next(Set.of());
        });
    }
}
