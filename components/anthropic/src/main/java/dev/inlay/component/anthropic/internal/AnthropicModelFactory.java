package dev.inlay.component.anthropic.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code conversation.anthropic}: the Claude models, at Anthropic or in Microsoft Foundry. */
public final class AnthropicModelFactory implements ComponentFactory {

    @Override
    public String type() {
        return "conversation.anthropic";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("key").asRequired().asSensitive(),
                MetadataField.string("model").withDefault(MessagesSettings.DEFAULT_MODEL),
                MetadataField.string("endpoint"),
                MetadataField.string("apiType"),
                MetadataField.number("maxTokens").withDefault(String.valueOf(MessagesSettings.DEFAULT_MAX_TOKENS)),
                MetadataField.string("extraParameters"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new AnthropicModel(MessagesSettings.of(context.metadata()), context.time());
    }
}
