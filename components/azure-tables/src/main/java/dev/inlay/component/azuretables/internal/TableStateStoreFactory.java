package dev.inlay.component.azuretables.internal;

import dev.inlay.azure.internal.AzureFields;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code state.azure.tablestorage}. */
public final class TableStateStoreFactory implements ComponentFactory {

    @Override
    public String type() {
        return "state.azure.tablestorage";
    }

    @Override
    public List<MetadataField> fields() {
        return AzureFields.with(
                MetadataField.string("tableName")
                        .withAliases("table", "storageAccountTable")
                        .asRequired(),
                MetadataField.string("serviceURL"),
                MetadataField.bool("cosmosDbMode").withDefault("false"),
                MetadataField.bool("skipCreateTable").withDefault("false"));
    }

    @Override
    public Component create(ComponentContext context) {
        return TableStateStore.of(context);
    }
}
