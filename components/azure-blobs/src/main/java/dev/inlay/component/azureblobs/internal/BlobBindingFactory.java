package dev.inlay.component.azureblobs.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.azure.blobstorage}. */
public final class BlobBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.azure.blobstorage";
    }

    @Override
    public List<MetadataField> fields() {
        return BlobFields.with(
                MetadataField.bool("decodeBase64").withDefault("false"), MetadataField.string("fileRoot"));
    }

    @Override
    public Component create(ComponentContext context) {
        return BlobBinding.of(context);
    }
}
