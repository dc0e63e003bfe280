package dev.inlay.spring.internal.outbox;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The relays of the components for which one outbox has had events. Thread-safe. */
final class ComponentRelays implements OutboxPoll.Relays {

    private final Map<String, ComponentRelay> byName = new ConcurrentHashMap<>();
    private final Function<String, ComponentRelay> factory;

    ComponentRelays(Function<String, ComponentRelay> factory) {
        this.factory = factory;
    }

    ComponentRelay of(String pubsub) {
        return byName.computeIfAbsent(pubsub, factory);
    }

    boolean has(String pubsub) {
        return byName.containsKey(pubsub);
    }

    Collection<ComponentRelay> all() {
        return byName.values();
    }

    @Override
    public Set<String> busy() {
        return byName.entrySet().stream()
                .filter(relay -> relay.getValue().isInRound())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    @Override
    public void wake(String pubsub) {
        of(pubsub).wake();
    }

    @Override
    public void wakeAll() {
        all().forEach(ComponentRelay::wake);
    }
}
