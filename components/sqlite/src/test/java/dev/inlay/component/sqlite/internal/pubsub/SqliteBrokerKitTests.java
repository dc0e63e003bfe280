package dev.inlay.component.sqlite.internal.pubsub;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.pubsub.MessageBrokerKit;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class SqliteBrokerKitTests extends MessageBrokerKit {

    @TempDir
    Path folder;

    @Override
    protected MessageBroker createBroker() {
        return TestManifest.of("pubsub.sqlite")
                .with("connectionString", folder.resolve("events.db").toString())
                .with("redeliverInterval", "100ms")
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
