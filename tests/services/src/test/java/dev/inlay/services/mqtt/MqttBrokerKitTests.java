package dev.inlay.services.mqtt;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The MQTT broker passes the compatibility kit. */
class MqttBrokerKitTests extends MessageBrokerKit {

    @RegisterExtension
    static final Mosquitto SERVER = new Mosquitto();

    @Override
    protected MessageBroker createBroker() {
        return TestManifest.of("pubsub.mqtt3").with("url", SERVER.url()).create(MessageBroker.class);
    }

    /** A message of MQTT 3 has no headers. */
    @Override
    protected boolean keepsMetadata() {
        return false;
    }

    @Override
    protected boolean limitsConcurrency() {
        return true;
    }
}
