package dev.inlay.spring.internal.data;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.component.local.internal.state.InMemoryStateStoreFactory;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.Proxies;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A store in memory that records its bulk reads, can lack features, and lets another writer follow a write. */
final class ObservedStores implements ComponentFactory {

    final Set<StateFeature> missing = ConcurrentHashMap.newKeySet();
    final List<Integer> bulkReads = new CopyOnWriteArrayList<>();
    final AtomicInteger listed = new AtomicInteger();
    final AtomicReference<@Nullable Function<StateStore, Mono<Void>>> afterNextWrite = new AtomicReference<>();

    @Override
    public String type() {
        return "state.observed";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    @SuppressWarnings("unchecked") // The argument of bulkGet.
    public Component create(ComponentContext context) {
        StateStore store = (StateStore) new InMemoryStateStoreFactory().create(context);
        return Proxies.proxy(StateStore.class, (proxy, method, arguments) -> {
            switch (method.getName()) {
                case "features" -> {
                    Set<StateFeature> features = EnumSet.copyOf(store.features());
                    features.removeAll(missing);
                    return features;
                }
                case "keysLike" -> {
                    return store.keysLike((String) arguments[0]).doOnNext(key -> listed.incrementAndGet());
                }
                case "bulkGet" -> bulkReads.add(((List<StoreGet>) arguments[0]).size());
                case "set" -> {
                    Function<StateStore, Mono<Void>> other =
                            Objects.requireNonNullElse(afterNextWrite.getAndSet(null), same -> Mono.empty());
                    return store.set((StoreSet) arguments[0]).then(Mono.defer(() -> other.apply(store)));
                }
                default -> {}
            }
            return method.invoke(store, arguments);
        });
    }
}
