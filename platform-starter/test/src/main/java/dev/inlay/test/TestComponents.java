package dev.inlay.test;

import dev.inlay.binding.BindingComponent;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.component.local.internal.configuration.InMemoryConfigurationStore;
import dev.inlay.component.local.internal.conversation.EchoModelFactory;
import dev.inlay.component.local.internal.lock.InMemoryLockStore;
import dev.inlay.component.local.internal.lock.InMemoryLockStoreFactory;
import dev.inlay.component.local.internal.pubsub.InMemoryBrokerFactory;
import dev.inlay.component.local.internal.state.InMemoryStateStoreFactory;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.conversation.LanguageModel;
import dev.inlay.crypto.CryptoProvider;
import dev.inlay.lock.LockStore;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.state.StateStore;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Creates the components of a test, and resets the stores in memory. Only components in memory get the virtual time: a server has its
 * own. Thread-safe.
 */
final class TestComponents {

    private final VirtualScheduler scheduler;
    private final TestFaults faults;
    private final TestBindings bindings;
    private final TestConfigurationStores configuration;
    private final TestConversations conversations = new TestConversations();
    private final Map<String, StoreSnapshot> stores = new ConcurrentHashMap<>();
    private final Map<String, InMemoryLockStore> lockStores = new ConcurrentHashMap<>();

    TestComponents(VirtualScheduler scheduler, TestFaults faults, TestBindings bindings) {
        this.bindings = bindings;
        this.scheduler = scheduler;
        this.faults = faults;
        this.configuration = new TestConfigurationStores(scheduler);
    }

    TestConfigurationStores configuration() {
        return configuration;
    }

    TestConversations conversations() {
        return conversations;
    }

    ComponentFactory decorate(ComponentFactory factory) {
        return new ComponentFactory() {
            @Override
            public String type() {
                return factory.type();
            }

            @Override
            public Set<String> versions() {
                return factory.versions();
            }

            @Override
            public List<MetadataField> fields() {
                return factory.fields();
            }

            @Override
            public boolean acceptsUnknownFields() {
                return factory.acceptsUnknownFields();
            }

            @Override
            public Component create(ComponentContext context) {
                return TestComponents.this.create(factory, context);
            }
        };
    }

    private Component create(ComponentFactory factory, ComponentContext context) {
        if (factory.type().startsWith("bindings.")) {
            return fake(factory, context);
        }
        // By class, not by type: a factory of the application may use the same type for a real store.
        boolean isInMemory = factory instanceof InMemoryStateStoreFactory
                || factory instanceof InMemoryBrokerFactory
                || factory instanceof InMemoryLockStoreFactory;
        Component component = factory.create(isInMemory ? context : withRealTime(context));
        if (component instanceof LanguageModel model) {
            String name = context.name();
            LanguageModel fallback = factory instanceof EchoModelFactory ? model : null;
            return new FakeModel(name, conversations.register(name), faults.register(name), fallback);
        }
        if (!(component instanceof StateStore
                || component instanceof ConfigurationStore
                || component instanceof MessageBroker
                || component instanceof CryptoProvider
                || component instanceof LockStore)) {
            return component;
        }
        Runnable onInit = () -> {
            if (isInMemory && component instanceof StateStore store) {
                stores.put(context.name(), new StoreSnapshot(store, context.time()));
            } else if (component instanceof InMemoryConfigurationStore store) {
                configuration.register(context.name(), store);
            } else if (component instanceof InMemoryLockStore store) {
                lockStores.put(context.name(), store);
            }
        };
        return new FailingComponent(
                        component, context.name(), faults.register(context.name()), scheduler, isInMemory, onInit)
                .proxy();
    }

    private Component fake(ComponentFactory factory, ComponentContext context) {
        Component component = factory.create(context);
        if (!(component instanceof BindingComponent binding)) {
            return component;
        }
        String name = context.name();
        return new FakeBinding(
                binding,
                factory.type().equals("bindings.cron"),
                name,
                bindings.register(name),
                faults.register(name),
                scheduler);
    }

    private static ComponentContext withRealTime(ComponentContext context) {
        return new ComponentContext(
                context.name(),
                context.type(),
                context.version(),
                context.metadata(),
                context.app(),
                context.time().uncontrolled(),
                context.json());
    }

    Mono<Void> takeSnapshot() {
        return Flux.fromIterable(stores.values())
                .concatMap(StoreSnapshot::take)
                .then(Mono.fromRunnable(configuration::takeSnapshot));
    }

    Mono<Void> restoreSnapshot() {
        return Flux.fromIterable(stores.values())
                .concatMap(StoreSnapshot::restore)
                .then(Mono.fromRunnable(configuration::restoreSnapshot))
                .then(Mono.fromRunnable(() -> lockStores.values().forEach(InMemoryLockStore::clear)));
    }
}
