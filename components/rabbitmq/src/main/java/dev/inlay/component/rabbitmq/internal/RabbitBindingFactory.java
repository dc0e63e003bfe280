package dev.inlay.component.rabbitmq.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.rabbitmq}: an input and output binding to a queue, which applications with Dapr can use at the same time. */
public final class RabbitBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.rabbitmq";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("host").asRequired("missing host address").asSensitive(),
                MetadataField.string("queueName").asRequired("missing queue Name"),
                MetadataField.bool("durable").withDefault("true"),
                MetadataField.bool("deleteWhenUnused").withDefault("false"),
                MetadataField.bool("exclusive").withDefault("false"),
                MetadataField.duration("ttl").withAliases("ttlInSeconds"),
                MetadataField.number("maxPriority"),
                MetadataField.number("prefetchCount").withDefault("0"),
                MetadataField.string("contentType").withDefault(RabbitBinding.CONTENT_TYPE),
                MetadataField.duration("reconnectWaitInSeconds").withDefault("5s"),
                MetadataField.duration("consumerTimeout").withDefault("30m"),
                MetadataField.duration("heartBeat").withDefault("10s"),
                MetadataField.string("caCert"),
                MetadataField.string("clientCert"),
                MetadataField.string("clientKey").asSensitive(),
                MetadataField.bool("saslExternal").withAliases("externalSasl"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new RabbitBinding(context);
    }
}
