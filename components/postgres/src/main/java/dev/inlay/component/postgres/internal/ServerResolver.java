package dev.inlay.component.postgres.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.component.ConnectionStringException;
import dev.inlay.internal.sql.ApplicationDatabase;
import dev.inlay.internal.sql.ConnectionSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives a component the server that its metadata names, or else the application's.
 *
 * @param application null in a sidecar
 */
record ServerResolver(@Nullable Supplier<ApplicationDatabase> application) {

    static final ServerResolver OF_METADATA = new ServerResolver(null);

    static List<MetadataField> fields() {
        return Stream.concat(
                        PostgresMetadata.fields().stream(),
                        Stream.of(MetadataField.bool("findFormerTables").withDefault("true")))
                .toList();
    }

    /**
     * The server, in a pool that the runtime's other components share if they connect in the same way.
     *
     * @param tableNames see {@link FormerTables}
     * @throws InvalidComponentException if there is none, or a setting has no valid value
     */
    Server shared(ComponentContext context, String... tableNames) {
        ComponentMetadata metadata = context.metadata();
        if (application == null || hasAny(metadata, "connectionString", "host", "hostaddr")) {
            PostgresMetadata settings = PostgresMetadata.of(metadata);
            return settings.sharedServer(context, () -> settings, TableLocation.OF_SESSION);
        }
        ApplicationDatabase database = application.get();
        ConnectionSource source = database.source();
        // These replace parts of the application's properties.
        if (source == null || hasAny(metadata, "port", "database", "user", "password", "sslRootCert")) {
            return ofProperties(metadata, database)
                    .sharedServer(context, () -> ofProperties(metadata, database), TableLocation.OF_PROPERTIES);
        }
        String properties = metadata.flag("findFormerTables") && database.hasConnectionString()
                ? database.connectionString()
                : null;
        TableLocation location = properties == null
                ? TableLocation.OF_SESSION
                : new FormerTables(
                        context,
                        source,
                        List.of(tableNames),
                        ServerSettings.of(ConnectionString.parse(properties))
                                .settable()
                                .get("search_path"));
        return new PostgresMetadata(Map.of(), metadata).sharedServer(context, source, location);
    }

    private static boolean hasAny(ComponentMetadata metadata, String... fields) {
        return Arrays.stream(fields).anyMatch(field -> metadata.find(field) != null);
    }

    private static PostgresMetadata ofProperties(ComponentMetadata metadata, ApplicationDatabase database) {
        String connectionString = database.connectionString();
        if (connectionString == null) {
            throw new InvalidComponentException(
                    "metadata field 'connectionString' is missing, and "
                            + (database.source() == null
                                    ? "the application has no PostgreSQL (expected: that field, a DataSource bean, spring.datasource.url as jdbc:postgresql://<host>/<database>, or spring.r2dbc.url)"
                                    : "the fields port, database, user, password and sslRootCert cannot change the application's DataSource (expected: connectionString, or none of these fields)"));
        }
        try {
            return PostgresMetadata.of(metadata, connectionString);
        } catch (InvalidComponentException e) {
            // The user has written no connection string, and would look for one.
            throw e.getCause() instanceof ConnectionStringException
                    ? new InvalidComponentException(
                            e.getMessage() + "; the connection string comes from " + database.origin())
                    : e;
        }
    }
}
