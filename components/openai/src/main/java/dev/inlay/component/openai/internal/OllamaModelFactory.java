package dev.inlay.component.openai.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code conversation.ollama}: the models of an Ollama server. */
public final class OllamaModelFactory implements ComponentFactory {

    @Override
    public String type() {
        return "conversation.ollama";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("key").asSensitive(),
                MetadataField.string("model").withDefault(Provider.OLLAMA.defaultModel),
                MetadataField.string("endpoint").withDefault(Provider.OLLAMA.defaultEndpoint),
                MetadataField.string("maxTokens"),
                MetadataField.string("extraParameters"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new ChatModel(ChatSettings.of(Provider.OLLAMA, context.metadata()), context.time());
    }
}
