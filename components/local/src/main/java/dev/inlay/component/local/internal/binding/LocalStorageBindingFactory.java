package dev.inlay.component.local.internal.binding;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.localstorage}. */
public final class LocalStorageBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.localstorage";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("rootPath").asRequired("property rootPath must not be empty"),
                MetadataField.string("fileName"),
                MetadataField.bool(FileContent.DECODE));
    }

    @Override
    public Component create(ComponentContext context) {
        return LocalStorageBinding.of(context);
    }
}
