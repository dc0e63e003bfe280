package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.internal.sql.ApplicationDatabase;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates {@code configuration.postgresql}: items in a table of the user, as Dapr has them. */
public final class PostgresConfigurationStoreFactory implements ComponentFactory {

    /** PostgreSQL would cut longer names. */
    private static final String NAME = "[a-z0-9_/]{1,63}";

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public PostgresConfigurationStoreFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    PostgresConfigurationStoreFactory(Supplier<ApplicationDatabase> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "configuration.postgresql";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(
                        ServerResolver.fields().stream()
                                .map(field -> field.name().equals("connectionMaxIdleTime")
                                        ? field.withAliases("connMaxIdleTime")
                                        : field),
                        Stream.of(
                                MetadataField.string("table").asRequired(),
                                MetadataField.string("notifyChannel").withAliases(Notifications.REQUEST_FIELD)))
                .toList();
    }

    @Override
    public ConfigurationStore create(ComponentContext context) {
        String table = context.metadata().get("table");
        if (!table.matches("(" + NAME + "\\.)?" + NAME)) {
            throw new InvalidComponentException("metadata field 'table' is '" + table
                    + "' (expected: up to 63 lower-case letters, digits and underscores, and before them a schema with a dot if you"
                    + " need one)");
        }
        String channel = context.metadata().find("notifyChannel");
        if (channel != null && !Notifications.isChannel(channel)) {
            throw new InvalidComponentException(
                    "metadata field 'notifyChannel' is '" + channel + "' " + Notifications.EXPECTED);
        }
        String quoted = '"' + table.replace(".", "\".\"") + '"';
        Server server = servers.shared(context, quoted);
        return new PostgresConfigurationStore(server, quoted, new Notifications(server, channel, context.time()));
    }
}
