package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.pubsub.MessageBroker;
import io.lettuce.core.resource.ClientResources;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@code pubsub.redis}: a message broker on Redis Streams, compatible with Dapr's.
 *
 * <p>An application with its own Redis client passes its client resources and connection settings to {@link #sharing}.
 */
public final class RedisBrokerFactory implements ComponentFactory {

    private final ApplicationRedis application;

    /** Creates brokers with their own client resources and the address of their manifest. */
    public RedisBrokerFactory() {
        this(ApplicationRedis.NONE);
    }

    /**
     * Creates brokers that use a client of the application, as {@link RedisStateStoreFactory#sharing} does for stores.
     *
     * @param shared the client resources of all brokers, which are never shut down here; null to create new ones
     * @param standard the connection of manifests without {@code redisHost}; null to require the field
     */
    public static RedisBrokerFactory sharing(
            @Nullable ClientResources shared, @Nullable RedisConnectionSettings standard) {
        return new RedisBrokerFactory(new ApplicationRedis(shared, standard));
    }

    private RedisBrokerFactory(ApplicationRedis application) {
        this.application = application;
    }

    @Override
    public String type() {
        return "pubsub.redis";
    }

    @Override
    public List<MetadataField> fields() {
        return application.fields(StreamSettings.fields());
    }

    @Override
    public MessageBroker create(ComponentContext context) {
        RedisConnectionSettings connection = application.settings(context);
        return new RedisBroker(
                context, connection, StreamSettings.of(context), application.resources(context, connection));
    }
}
