package dev.inlay.component.mysql;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.sql.ConnectionPool;
import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.SessionSetup;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Creates {@code state.mysql}, for MySQL and MariaDB. It uses Dapr's tables. */
public final class MySqlStateStoreFactory implements ComponentFactory {

    private static final String DEFAULT_SCHEMA = "dapr_state_store";
    private static final int DEFAULT_TIMEOUT_SECONDS = 20;
    private static final int CONNECTIONS = 8;

    @Override
    public String type() {
        return "state.mysql";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("connectionString").asRequired().asSensitive(),
                MetadataField.string("schemaName"),
                MetadataField.string("tableName").withDefault("state"),
                MetadataField.string("metadataTableName").withDefault("dapr_metadata"),
                MetadataField.duration("cleanupInterval").withDefault("1h"),
                MetadataField.number("timeoutInSeconds").withDefault(String.valueOf(DEFAULT_TIMEOUT_SECONDS)),
                MetadataField.string("pemPath"));
    }

    @Override
    public Component create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        Dsn dsn = Dsn.parse(metadata.get("connectionString"));
        int seconds = metadata.number("timeoutInSeconds", DEFAULT_TIMEOUT_SECONDS);
        Duration timeout = Duration.ofSeconds(seconds > 0 ? seconds : DEFAULT_TIMEOUT_SECONDS);
        ConnectionSettings settings = ConnectionSettings.of(dsn, metadata.find("pemPath"), timeout);
        StateSchema tables = new StateSchema(
                checked("tableName", metadata.get("tableName")),
                checked("metadataTableName", metadata.get("metadataTableName")));
        Connector connector = new MySqlConnector(settings, schema(dsn, metadata.find("schemaName")), timeout);
        if (!settings.ignored().isEmpty()) {
            LoggerFactory.getLogger(MySqlStateStoreFactory.class)
                    .warn(
                            "State store {}: these settings of the connection have no effect: {}",
                            context.name(),
                            String.join(", ", settings.ignored()));
        }
        ConnectionPool pool =
                new ConnectionPool("inlay-" + context.name(), connector, CONNECTIONS, Duration.ZERO, context.time());
        return new MySqlStateStore(
                context,
                new Database(pool, SessionSetup.NONE, timeout),
                tables,
                metadata.duration("cleanupInterval", Duration.ofHours(1)));
    }

    private static String schema(Dsn dsn, @Nullable String field) {
        if (dsn.database().isEmpty()) {
            return field == null ? DEFAULT_SCHEMA : checked("schemaName", field);
        }
        if (field != null && !field.equals(dsn.database())) {
            throw new InvalidComponentException(
                    "metadata fields 'connectionString' and 'schemaName' name different databases (expected: only schemaName)");
        }
        return checked("connectionString", dsn.database());
    }

    /** It becomes a part of statements. */
    private static String checked(String field, String name) {
        if (!name.matches("\\w{1,64}")) {
            throw new InvalidComponentException("metadata field '" + field
                    + "' has an invalid name (expected: up to 64 letters, digits and underscores)");
        }
        return name;
    }
}
