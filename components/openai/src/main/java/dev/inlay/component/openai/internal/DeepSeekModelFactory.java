package dev.inlay.component.openai.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code conversation.deepseek}: the models of DeepSeek. */
public final class DeepSeekModelFactory implements ComponentFactory {

    @Override
    public String type() {
        return "conversation.deepseek";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("key").asRequired().asSensitive(),
                MetadataField.string("model").withDefault(Provider.DEEPSEEK.defaultModel),
                MetadataField.string("endpoint").withDefault(Provider.DEEPSEEK.defaultEndpoint),
                MetadataField.number("maxTokens"),
                MetadataField.string("extraParameters"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new ChatModel(ChatSettings.of(Provider.DEEPSEEK, context.metadata()), context.time());
    }
}
