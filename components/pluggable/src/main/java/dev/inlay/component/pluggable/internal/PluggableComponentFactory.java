package dev.inlay.component.pluggable.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Makes the clients of one type of pluggable component. Only its process knows which metadata fields it has. */
final class PluggableComponentFactory implements ComponentFactory {

    private final PluggableType type;
    private final SocketFolder folder;

    PluggableComponentFactory(PluggableType type, SocketFolder folder) {
        this.type = type;
        this.folder = folder;
    }

    @Override
    public String type() {
        return type.text();
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public boolean acceptsUnknownFields() {
        return true;
    }

    @Override
    public Component create(ComponentContext context) {
        return type.category().create(context, new ComponentSocket(folder, type.name()));
    }
}
