package dev.inlay.component.openai.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code conversation.huggingface}: the models that Hugging Face serves. */
public final class HuggingFaceModelFactory implements ComponentFactory {

    @Override
    public String type() {
        return "conversation.huggingface";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("key").asRequired().asSensitive(),
                MetadataField.string("model").withDefault(Provider.HUGGINGFACE.defaultModel),
                MetadataField.string("endpoint"),
                MetadataField.string("maxTokens"),
                MetadataField.string("extraParameters"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new ChatModel(ChatSettings.of(Provider.HUGGINGFACE, context.metadata()), context.time());
    }
}
