package dev.inlay.component.local.internal.conversation;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.conversation.ModelSettings;
import java.util.List;
import java.util.Objects;

/** Creates {@code conversation.echo}, which answers with the text of the request. */
public final class EchoModelFactory implements ComponentFactory {

    @Override
    public String type() {
        return "conversation.echo";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(MetadataField.number("maxTokens"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new EchoModel(
                Objects.requireNonNullElse(ModelSettings.maxTokens(context.metadata()), Integer.MAX_VALUE));
    }
}
