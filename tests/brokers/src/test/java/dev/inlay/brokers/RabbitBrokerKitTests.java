package dev.inlay.brokers;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedRabbit.class)
class RabbitBrokerKitTests extends MessageBrokerKit {

    private static RabbitServer server;

    @BeforeAll
    static void useServer(RabbitServer shared) {
        server = shared;
    }

    @Override
    protected MessageBroker createBroker() {
        return TestManifest.of("pubsub.rabbitmq")
                .with("connectionString", server.uri())
                .create(MessageBroker.class);
    }

    @Override
    protected boolean isolatesFailures() {
        return true;
    }

    @Override
    protected boolean fillsBatches() {
        return true;
    }

    @Override
    protected boolean limitsConcurrency() {
        return true;
    }

    /** RabbitMQ would have to deliver the messages and take them back. */
    @Override
    protected boolean canPeek() {
        return false;
    }
}
