package dev.inlay.component.sqlite.internal.pubsub;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataField;
import dev.inlay.component.sqlite.internal.SqliteAddress;
import dev.inlay.component.sqlite.internal.SqliteDatabase;
import java.time.Duration;
import java.util.List;

/** Creates {@code pubsub.sqlite}: events in a file, which reach all applications of one machine. */
public final class SqliteBrokerFactory implements ComponentFactory {

    private static final Duration FOREVER = Duration.ofDays(365_000);

    @Override
    public String type() {
        return "pubsub.sqlite";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(
                MetadataField.string("connectionString").asRequired(),
                MetadataField.string("consumerID"),
                MetadataField.duration("processingTimeout").withDefault("15s"),
                MetadataField.duration("redeliverInterval").withDefault("5s"),
                MetadataField.duration("retention"),
                MetadataField.duration("busyTimeout").withDefault("2s"));
    }

    @Override
    public Component create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        SqliteAddress address = SqliteAddress.parseShared(
                metadata.get("connectionString"), "the path of a file, or the type pubsub.in-memory");
        String consumer = metadata.find("consumerID");
        return new SqliteBroker(
                new SqliteDatabase(address, metadata.duration("busyTimeout", Duration.ofSeconds(2)), true),
                new SqliteBroker.Settings(
                        consumer == null ? context.app().appId() : consumer,
                        metadata.duration("processingTimeout", Duration.ofSeconds(15)),
                        metadata.duration("redeliverInterval", Duration.ofSeconds(5)),
                        metadata.duration("retention", FOREVER)),
                context.json(),
                context.time());
    }
}
