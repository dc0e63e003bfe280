package dev.inlay.component.postgres;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.sql.ApplicationDatabase;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Creates {@code pubsub.postgresql}: publish/subscribe for teams that have PostgreSQL and no broker. Dapr has no such type. */
public final class PostgresBrokerFactory implements ComponentFactory {

    private static final int CONCURRENCY = 10;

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
        return Stream.concat(
                        ServerResolver.fields().stream(),
                        Stream.of(
                                TablePrefix.FIELD,
                                MetadataField.string("consumerID"),
                                MetadataField.duration("processingTimeout").withDefault("15s"),
                                MetadataField.duration("redeliverInterval").withDefault("60s"),
                                MetadataField.number("concurrency").withDefault(Integer.toString(CONCURRENCY))))
                .toList();
    }

    @Override
    public Component create(ComponentContext context) {
        ComponentMetadata metadata = context.metadata();
        String prefix = TablePrefix.of(metadata, "pubsub_messages_new", "pubsub_messages_new_by_lane");
        String group = metadata.find("consumerID");
        GroupReader.Timing timing = new GroupReader.Timing(
                metadata.number("concurrency", CONCURRENCY),
                metadata.duration("processingTimeout", Duration.ofSeconds(15)),
                metadata.duration("redeliverInterval", Duration.ofSeconds(60)),
                context.time());
        return new PostgresBroker(
                servers.shared(context, Schema.withPrefix(prefix).version()),
                Schema.withPrefix(prefix),
                context.json(),
                group == null ? context.app().appId() : group,
                timing);
    }
}
