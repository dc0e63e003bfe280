package dev.inlay.component.mysql.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.sql.ApplicationConnections;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/** Creates {@code state.mysql}, for MySQL and MariaDB. It uses Dapr's tables. */
public final class MySqlStateStoreFactory implements ComponentFactory {

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public MySqlStateStoreFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    MySqlStateStoreFactory(Supplier<? extends ApplicationConnections> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "state.mysql";
    }

    @Override
    public List<MetadataField> fields() {
        return servers.fields(List.of(
                MetadataField.string("tableName").withDefault("state"),
                MetadataField.string("metadataTableName").withDefault("dapr_metadata"),
                MetadataField.duration("cleanupInterval").withDefault("1h")));
    }

    @Override
    public Component create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        StateSchema tables = new StateSchema(
                ServerResolver.checked("tableName", metadata.get("tableName")),
                ServerResolver.checked("metadataTableName", metadata.get("metadataTableName")));
        Duration cleanupInterval = metadata.duration("cleanupInterval", Duration.ofHours(1));
        return new MySqlStateStore(context, servers.ofState(context), tables, cleanupInterval);
    }
}
