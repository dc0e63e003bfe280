package dev.inlay.component.azureblobs.internal;

import dev.inlay.azure.internal.AzureFields;
import dev.inlay.component.MetadataField;
import java.util.List;
import java.util.stream.Stream;

/** The fields that the binding and the state store share. */
final class BlobFields {

    private BlobFields() {}

    static List<MetadataField> with(MetadataField... own) {
        return AzureFields.with(Stream.concat(
                        Stream.of(
                                MetadataField.string("containerName")
                                        .withAliases("container", "storageAccountContainer")
                                        .asRequired(),
                                MetadataField.string("endpoint")
                                        .withAliases("storageEndpoint", "storageAccountEndpoint"),
                                MetadataField.string("publicAccessLevel")
                                        .oneOf("none", "blob", "container")
                                        .withDefault("none"),
                                MetadataField.bool("disableEntityManagement").withDefault("false"),
                                MetadataField.number("retryCount")
                                        .withAliases("getBlobRetryCount")
                                        .withDefault("3")),
                        Stream.of(own))
                .toArray(MetadataField[]::new));
    }
}
