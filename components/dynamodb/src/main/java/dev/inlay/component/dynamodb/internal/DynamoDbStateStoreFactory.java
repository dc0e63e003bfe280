package dev.inlay.component.dynamodb.internal;

import dev.inlay.aws.internal.AwsFields;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code state.aws.dynamodb}. */
public final class DynamoDbStateStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "state.aws.dynamodb";
    }

    @Override
    public List<MetadataField> fields() {
        return AwsFields.with(
                MetadataField.string("table").asRequired(),
                MetadataField.string("partitionKey").withDefault("key"),
                MetadataField.string("ttlAttributeName"));
    }

    @Override
    public Component create(ComponentContext context) {
        return DynamoDbStateStore.of(context);
    }
}
