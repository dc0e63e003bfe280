package dev.inlay.component.secretsmanager.internal;

import dev.inlay.aws.internal.AwsFields;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code secretstores.aws.secretmanager}. */
public final class SecretsManagerStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "secretstores.aws.secretmanager";
    }

    @Override
    public List<MetadataField> fields() {
        return AwsFields.with(MetadataField.bool("multipleKeyValuesPerSecret").withDefault("false"));
    }

    @Override
    public Component create(ComponentContext context) {
        return SecretsManagerStore.of(context);
    }
}
