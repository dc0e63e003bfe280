package dev.inlay.component.postgres.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.pubsub.sql.BrokerSettings;
import dev.inlay.internal.pubsub.sql.SqlBroker;
import dev.inlay.internal.sql.ApplicationDatabase;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates {@code pubsub.postgresql}: publish/subscribe for teams that have PostgreSQL and no broker. Dapr has no such type. */
public final class PostgresBrokerFactory implements ComponentFactory {

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public PostgresBrokerFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    PostgresBrokerFactory(Supplier<ApplicationDatabase> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "pubsub.postgresql";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.of(ServerResolver.fields(), List.of(TablePrefix.FIELD), BrokerSettings.FIELDS)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public Component create(ComponentContext context) {
        BrokerSchema schema = BrokerSchema.withPrefix(
                TablePrefix.of(context.metadata(), "pubsub_messages_new", "pubsub_messages_new_by_lane"));
        BrokerSettings settings = BrokerSettings.of(context);
        Server server = servers.shared(context, schema.version());
        return new SqlBroker(
                server, new MessageTable(server, schema, context.json(), settings), context.json(), settings);
    }
}
