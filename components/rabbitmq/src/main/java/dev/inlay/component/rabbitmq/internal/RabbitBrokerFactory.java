package dev.inlay.component.rabbitmq.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.pubsub.MessageBroker;
import java.util.List;
import java.util.stream.Stream;

/** Creates {@code pubsub.rabbitmq}: topics in RabbitMQ, which applications with Dapr can use at the same time. */
public final class RabbitBrokerFactory implements ComponentFactory {

    @Override
    public String type() {
        return "pubsub.rabbitmq";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(ServerAddress.FIELDS.stream(), RabbitSettings.FIELDS.stream())
                .toList();
    }

    @Override
    public MessageBroker create(ComponentContext context) {
        return new RabbitBroker(context, RabbitSettings.of(context), ServerAddress.connections(context.metadata()));
    }
}
