package dev.inlay.brokers;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import java.io.IOException;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

class PostgresBrokerKitTests extends MessageBrokerKit {

    private static PostgresServer server;
    private static String url;

    @BeforeAll
    static void startServer() throws IOException, SQLException {
        server = PostgresServer.start();
        url = server.url(server.createDatabase());
    }

    @AfterAll
    static void stopServer() throws IOException {
        server.close();
    }

    @Override
    protected MessageBroker createBroker() {
        return TestManifest.of("pubsub.postgresql")
                .with("connectionString", url)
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
}
