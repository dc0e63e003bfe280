package dev.inlay.component.openai.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code conversation.mistral}: the models of Mistral AI. */
public final class MistralModelFactory implements ComponentFactory {

    @Override
    public String type() {
        return "conversation.mistral";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("key").asRequired().asSensitive(),
                MetadataField.string("model").withDefault(Provider.MISTRAL.defaultModel),
                MetadataField.string("endpoint").withDefault(Provider.MISTRAL.defaultEndpoint),
                MetadataField.string("maxTokens"),
                MetadataField.string("extraParameters"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new ChatModel(ChatSettings.of(Provider.MISTRAL, context.metadata()), context.time());
    }
}
