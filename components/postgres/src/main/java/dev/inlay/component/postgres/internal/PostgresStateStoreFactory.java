package dev.inlay.component.postgres.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.sql.ApplicationDatabase;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates {@code state.postgresql}, in the versions v1 (JSON, with queries) and v2 (bytes). Both use Dapr's tables. */
public final class PostgresStateStoreFactory implements ComponentFactory {

    private static final Logger LOG = LoggerFactory.getLogger(PostgresStateStoreFactory.class);

    private final ServerResolver servers;

    /** Creates components whose metadata names their server. */
    public PostgresStateStoreFactory() {
        this.servers = ServerResolver.OF_METADATA;
    }

    /** The starter calls this by reflection. */
    PostgresStateStoreFactory(Supplier<ApplicationDatabase> application) {
        this.servers = new ServerResolver(application);
    }

    @Override
    public String type() {
        return "state.postgresql";
    }

    @Override
    public Set<String> versions() {
        return new LinkedHashSet<>(List.of("v1", "v2"));
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(
                        ServerResolver.fields().stream(),
                        Stream.of(
                                MetadataField.string("tableName"),
                                MetadataField.string("tablePrefix"),
                                MetadataField.string("metadataTableName").withDefault("dapr_metadata"),
                                MetadataField.bool("prefixNewTables").withDefault("false"),
                                MetadataField.duration("cleanupInterval")
                                        .withDefault("1h")
                                        .withAliases("cleanupIntervalInSeconds")))
                .toList();
    }

    @Override
    public Component create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        boolean isV2 = context.version().strip().equalsIgnoreCase("v2");
        String own = isV2 ? "tablePrefix" : "tableName";
        String other = isV2 ? "tableName" : "tablePrefix";
        if (metadata.find(other) != null) {
            LOG.warn(
                    "State store {}: the field '{}' has no effect in this version, which has '{}'",
                    context.name(),
                    other,
                    own);
        }
        String metadataName = name(metadata, "metadataTableName", "dapr_metadata", "");
        StateTable table = isV2
                ? StateTable.v2(name(metadata, own, "", "state"), metadataName)
                : StateTable.v1(name(metadata, own, "state", ""), metadataName);
        StateTable prefixed = isV2
                ? StateTable.v2(name(metadata, own, "inlay_", "state"), "inlay_metadata")
                : StateTable.v1(name(metadata, own, "inlay_state", ""), "inlay_metadata");
        StateTableChoice choice = new StateTableChoice(
                table, metadataName.equals("dapr_metadata") ? prefixed : table, metadata.flag("prefixNewTables"));
        if (isV2) {
            // Otherwise stores with different prefixes could have the same table.
            Identifiers.checkDistinct(own, name(metadata, own, "", "state"), List.of("", "state"));
        }
        Duration cleanupInterval = metadata.duration("cleanupInterval", Duration.ofHours(1));
        return new PostgresStateStore(
                context,
                servers.shared(context, metadataName, choice.prefixed().metadataName()),
                choice,
                cleanupInterval);
    }

    /** It becomes a part of statements, with the suffix. */
    private static String name(ComponentMetadata metadata, String field, String fallback, String suffix) {
        String name = Objects.requireNonNullElse(metadata.find(field), fallback);
        if (!(name + suffix).matches("([\\p{L}_][\\p{L}\\w]*\\.)?[\\p{L}_][\\p{L}\\w]*")) {
            throw new InvalidComponentException(
                    "metadata field '" + field + "' is '" + name
                            + "' (expected: letters, digits and underscores, and before them a schema with a dot if you need one)");
        }
        return name;
    }
}
