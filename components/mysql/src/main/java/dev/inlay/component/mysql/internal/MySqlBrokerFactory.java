package dev.inlay.component.mysql.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.pubsub.sql.BrokerSettings;
import dev.inlay.internal.pubsub.sql.MessageStore;
import dev.inlay.internal.pubsub.sql.SqlBroker;
import dev.inlay.internal.sql.ApplicationConnections;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates {@code pubsub.mysql}: publish/subscribe for teams that have MySQL or MariaDB and no broker. Dapr has no such type. */
public final class MySqlBrokerFactory implements ComponentFactory {

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public MySqlBrokerFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    MySqlBrokerFactory(Supplier<? extends ApplicationConnections> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "pubsub.mysql";
    }

    @Override
    public List<MetadataField> fields() {
        return servers.fields(Stream.concat(
                        Stream.of(
                                ServerResolver.TABLE_PREFIX,
                                MetadataField.duration("pollInterval").withDefault("200ms")),
                        BrokerSettings.FIELDS.stream())
                .toList());
    }

    @Override
    public Component create(ComponentContext context) {
        MessageSchema schema = new MessageSchema(ServerResolver.tablePrefix(context));
        Duration pollInterval = context.metadata().duration("pollInterval", Duration.ofMillis(200));
        if (pollInterval.toMillis() < 10) {
            throw new InvalidComponentException("metadata field 'pollInterval' is too short (expected: at least 10ms)");
        }
        BrokerSettings settings = BrokerSettings.of(context);
        ServerAccess server = servers.shared(context);
        MessageStore store = new MySqlMessages(server, schema, context.json(), settings, pollInterval);
        return new SqlBroker(server, store, context.json(), settings);
    }
}
