package dev.inlay.component.mqtt.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code pubsub.mqtt3}: publish/subscribe on a server that speaks MQTT 3.1.1. */
public sealed class MqttBrokerFactory implements ComponentFactory {

    /** Creates the same component as {@code pubsub.mqtt}. */
    public static final class OlderName extends MqttBrokerFactory {

        @Override
        public String type() {
            return "pubsub.mqtt";
        }
    }

    @Override
    public String type() {
        return "pubsub.mqtt3";
    }

    @Override
    public List<MetadataField> fields() {
        return MqttSettings.BROKER_FIELDS;
    }

    @Override
    public Component create(ComponentContext context) {
        return new MqttBroker(new MqttClient(MqttSettings.ofBroker(context), context));
    }
}
