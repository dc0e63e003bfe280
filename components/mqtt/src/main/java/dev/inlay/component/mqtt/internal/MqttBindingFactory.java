package dev.inlay.component.mqtt.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.util.List;

/** Creates {@code bindings.mqtt3}: an input and output binding to a topic of a server that speaks MQTT 3.1.1. */
public sealed class MqttBindingFactory implements ComponentFactory {

    /** Creates the same component as {@code bindings.mqtt}. */
    public static final class OlderName extends MqttBindingFactory {

        @Override
        public String type() {
            return "bindings.mqtt";
        }
    }

    @Override
    public String type() {
        return "bindings.mqtt3";
    }

    @Override
    public List<MetadataField> fields() {
        return MqttSettings.BINDING_FIELDS;
    }

    @Override
    public Component create(ComponentContext context) {
        return new MqttBinding(
                new MqttClient(MqttSettings.ofBinding(context), context),
                context.metadata().get("topic"));
    }
}
