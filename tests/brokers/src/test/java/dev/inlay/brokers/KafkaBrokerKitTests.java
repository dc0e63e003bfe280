package dev.inlay.brokers;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.kafka.KafkaServer;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The Kafka component passes the compatibility kit. */
class KafkaBrokerKitTests extends MessageBrokerKit {

    private static @Nullable KafkaServer server;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException {
        server = KafkaServer.start(folder, "num.partitions=3");
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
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
                .with("brokers", Objects.requireNonNull(server).address())
                .with("authType", "none")
                .create(MessageBroker.class);
    }
}
