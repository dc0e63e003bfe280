package dev.inlay.component.kafka.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;
import java.util.stream.Stream;

/** Creates {@code bindings.kafka}: an input and output binding to topics of Apache Kafka. */
public final class KafkaBindingFactory implements ComponentFactory {

    @Override
    public String type() {
        return "bindings.kafka";
    }

    @Override
    public List<MetadataField> fields() {
        return Stream.concat(
                        Stream.of(
                                MetadataField.string(KafkaBinding.TOPICS),
                                MetadataField.string(KafkaBinding.PUBLISH_TOPIC)),
                        KafkaSettings.fields().stream())
                .toList();
    }

    @Override
    public Component create(ComponentContext context) {
        return new KafkaBinding(context, KafkaBrokerFactory.settings(context));
    }
}
