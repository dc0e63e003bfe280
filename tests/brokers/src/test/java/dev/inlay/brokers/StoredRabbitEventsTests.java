package dev.inlay.brokers;

import dev.inlay.formats.StoredEventsKit;
import dev.inlay.testkit.component.TestManifest;
import java.nio.file.Path;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("NullAway.Init")
class StoredRabbitEventsTests extends StoredEventsKit {

    @TempDir
    Path folder;

    @AutoClose
    private RabbitServer server;

    @Override
    protected TestManifest load() throws Exception {
        server = RabbitServer.start(folder);
        RabbitDump.load("9b05492e/events-rabbitmq.json", server);
        return TestManifest.of("pubsub.rabbitmq")
                .with("connectionString", server.uri())
                .with("deletedWhenUnused", "false");
    }

    @Override
    protected boolean keepsMetadata() {
        return false;
    }
}
