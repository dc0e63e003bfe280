package dev.inlay.brokers;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.kafka.KafkaServer;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import org.junit.jupiter.api.extension.ExtendWith;

/** The Kafka component passes the compatibility kit. */
@ExtendWith(SharedKafka.class)
class KafkaBrokerKitTests extends MessageBrokerKit {

    private final KafkaServer server;

    KafkaBrokerKitTests(KafkaServer server) {
        this.server = server;
    }

    @Override
    protected boolean fillsBatches() {
        return true;
    }

    /** For each partition. The few small messages of the test go to one: the client changes it when a batch is full. */
    @Override
    protected boolean limitsConcurrency() {
        return true;
    }

    @Override
    protected MessageBroker createBroker() {
        return TestManifest.of("pubsub.kafka")
                .with("brokers", server.address())
                .with("authType", "none")
                .create(MessageBroker.class);
    }
}
