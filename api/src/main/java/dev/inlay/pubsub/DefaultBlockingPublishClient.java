package dev.inlay.pubsub;

import dev.inlay.internal.support.BlockingCalls;
import java.sql.Connection;
import org.jspecify.annotations.Nullable;

/** Waits for the calls of a {@link PublishClient}. */
record DefaultBlockingPublishClient(PublishClient client) implements BlockingPublishClient {

    @Override
    public BlockingPublishClient withConnection(Connection connection) {
        return client.withConnection(connection).blocking();
    }

    @Override
    public void publish(String pubsub, String topic, @Nullable Object event) {
        publish(pubsub, topic, event, PublishOptions.DEFAULT);
    }

    @Override
    public void publish(String pubsub, String topic, @Nullable Object event, PublishOptions options) {
        BlockingCalls.await(client.publish(pubsub, topic, event, options), "a publication", "PublishClient");
    }
}
