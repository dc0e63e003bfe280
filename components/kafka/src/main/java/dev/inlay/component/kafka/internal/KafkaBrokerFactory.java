package dev.inlay.component.kafka.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates {@code pubsub.kafka}: publish/subscribe on Apache Kafka, in one consumer group with Dapr's sidecars if need be. */
public final class KafkaBrokerFactory implements ComponentFactory {

    private static final Logger LOG = LoggerFactory.getLogger(KafkaBrokerFactory.class);

    @Override
    public String type() {
        return "pubsub.kafka";
    }

    @Override
    public List<MetadataField> fields() {
        return KafkaSettings.fields();
    }

    @Override
    public Component create(ComponentContext context) {
        return new KafkaBroker(context.time(), settings(context));
    }

    /** Also warns of the fields that have no effect. */
    static KafkaSettings settings(ComponentContext context) {
        KafkaSettings settings = new KafkaSettings(context);
        if (!settings.ignored().isEmpty()) {
            LOG.warn(
                    "{}: these metadata fields have no effect: {} (see {} in the reference of component types)",
                    context.displayName(),
                    String.join(", ", settings.ignored()),
                    context.type());
        }
        return settings;
    }
}
