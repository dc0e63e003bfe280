package dev.inlay.component.azureblobs.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Creates {@code state.azure.blobstorage}. */
public final class BlobStateStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "state.azure.blobstorage";
    }

    @Override
    public Set<String> versions() {
        return new LinkedHashSet<>(List.of("v1", "v2"));
    }

    @Override
    public List<MetadataField> fields() {
        return BlobFields.with();
    }

    @Override
    public Component create(ComponentContext context) {
        if (context.version().isEmpty()) {
            throw new InvalidComponentException(
                    "the version is missing (expected: v2, or v1 for data that were stored without a version;"
                            + " with v1, applications that share a container overwrite each other's keys)");
        }
        return BlobStateStore.of(context);
    }
}
