package dev.inlay.component.local.internal.pubsub;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.pubsub.BrokerMessage;
import java.util.List;
import java.util.function.BiConsumer;

/** Creates {@code pubsub.in-memory}: events reach the subscribers of the same process only, for tests and trials. */
public final class InMemoryBrokerFactory implements ComponentFactory {

    private final BiConsumer<String, BrokerMessage> listener;

    public InMemoryBrokerFactory() {
        this((component, message) -> {});
    }

    /** @param listener gets all messages that are published, with the names of their components */
    public InMemoryBrokerFactory(BiConsumer<String, BrokerMessage> listener) {
        this.listener = listener;
    }

    @Override
    public String type() {
        return "pubsub.in-memory";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return new InMemoryBroker(context.time(), message -> listener.accept(context.name(), message));
    }
}
