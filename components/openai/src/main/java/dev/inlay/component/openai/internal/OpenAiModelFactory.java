package dev.inlay.component.openai.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code conversation.openai}: the models of OpenAI and Azure OpenAI, and of servers with the same API. */
public final class OpenAiModelFactory implements ComponentFactory {

    @Override
    public String type() {
        return "conversation.openai";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("key").asRequired().asSensitive(),
                MetadataField.string("model"),
                MetadataField.string("endpoint"),
                MetadataField.string("apiType"),
                MetadataField.string("apiVersion"),
                MetadataField.string("maxTokens"),
                MetadataField.string("extraParameters"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new ChatModel(ChatSettings.of(Provider.OPENAI, context.metadata()), context.time());
    }
}
