package dev.inlay.component.local.internal.pubsub;

import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.pubsub.MessageBrokerKit;

class InMemoryBrokerKitTests extends MessageBrokerKit {

    @Override
    protected MessageBroker createBroker() {
        return TestManifest.of("pubsub.in-memory").create(MessageBroker.class);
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
