package dev.inlay.component.azurequeues.internal;

import dev.inlay.azure.internal.AzureFields;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.azure.storagequeues}. */
public final class QueueBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.azure.storagequeues";
    }

    @Override
    public List<MetadataField> fields() {
        return AzureFields.with(
                MetadataField.string("queueName")
                        .withAliases("queue", "storageAccountQueue")
                        .asRequired(),
                MetadataField.string("endpoint")
                        .withAliases("queueEndpoint", "queueEndpointUrl", "storageEndpoint", "storageAccountEndpoint"),
                MetadataField.bool("encodeBase64").withDefault("false"),
                MetadataField.bool("decodeBase64").withDefault("false"),
                MetadataField.duration("ttl").withAliases("ttlInSeconds"),
                MetadataField.duration("initialVisibilityDelay"),
                MetadataField.duration("visibilityTimeout").withDefault("30s"),
                MetadataField.duration("pollingInterval").withDefault("10s"));
    }

    @Override
    public Component create(ComponentContext context) {
        return QueueBinding.of(context);
    }
}
