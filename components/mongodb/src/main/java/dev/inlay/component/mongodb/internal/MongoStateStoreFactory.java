package dev.inlay.component.mongodb.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code state.mongodb}, which keeps state in the same documents as Dapr. */
public final class MongoStateStoreFactory implements ComponentFactory {

    static final String DEFAULT_DATABASE = "daprStore";
    static final String DEFAULT_COLLECTION = "daprCollection";

    @Override
    public String type() {
        return "state.mongodb";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("connectionString").asSensitive(),
                MetadataField.string("host"),
                MetadataField.string("server"),
                MetadataField.string("username"),
                MetadataField.string("password").asSensitive(),
                MetadataField.string("params").asSensitive(),
                MetadataField.string("databaseName").withDefault(DEFAULT_DATABASE),
                MetadataField.string("collectionName").withDefault(DEFAULT_COLLECTION),
                MetadataField.string("writeConcern"),
                MetadataField.string("readConcern").oneOf("available", "local", "linearizable", "majority", "snapshot"),
                MetadataField.duration("operationTimeout").withDefault("5s"));
    }

    @Override
    public Component create(ComponentContext context) {
        return new MongoStateStore(context, MongoMetadata.of(context));
    }
}
