package dev.inlay.brokers;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.postgres.PostgresPair;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

class PostgresBrokerKitTests extends MessageBrokerKit {

    private static PostgresPair servers;

    @BeforeAll
    static void startServers(@TempDir Path folder) throws IOException, SQLException {
        servers = PostgresServer.startPair(folder);
    }

    @AfterAll
    static void stopServers() throws IOException {
        servers.close();
    }

    @Override
    protected Failover plannedFailover() {
        return servers;
    }

    @Override
    protected MessageBroker createBroker() {
        return TestManifest.of("pubsub.postgresql")
                .with(
                        "connectionString",
                        "postgres://postgres@127.0.0.1:" + servers.address().port() + "/postgres")
                .create(MessageBroker.class);
    }

    @Override
    protected boolean isolatesFailures() {
        return true;
    }

    @Override
    protected boolean limitsBytes() {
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
}
