package dev.inlay.component.postgres;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Creates {@code cluster.postgresql}: the members, keys and jobs of a cluster in tables. Dapr has no such type. */
@InternalApi
public final class PostgresClusterStoreFactory implements ComponentFactory {

    /**
     * At a stricter level, contention would be an error. An instance that is paused or cut off in a transaction would keep its rows
     * locked, and with them those who take over its work.
     */
    private static final Map<String, String> SETTINGS =
            Map.of("default_transaction_isolation", "read committed", "idle_in_transaction_session_timeout", "3s");

    @Override
    public String type() {
        return "cluster.postgresql";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(PostgresMetadata.fields().stream(), Stream.of(TablePrefix.FIELD))
                .toList();
    }

    @Override
    public Component create(ComponentContext context) {
        String prefix = TablePrefix.of(context.metadata()) + "cluster_";
        PostgresMetadata connection = PostgresMetadata.of(context.metadata());
        return new PostgresClusterStore(
                connection.database(SETTINGS, context.time()),
                connection.database(SETTINGS, context.time()),
                prefix,
                connection.user());
    }
}
