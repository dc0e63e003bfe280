package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.state.StateStore;
import io.lettuce.core.resource.ClientResources;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates {@code state.redis}: state in a Redis server, cluster or Sentinel installation, compatible with Dapr's.
 *
 * <p>An application with its own Redis client passes its client resources and connection settings to {@link #sharing}.
 */
public final class RedisStateStoreFactory implements ComponentFactory {

    private static final Logger LOG = LoggerFactory.getLogger(RedisStateStoreFactory.class);

    private final ApplicationRedis application;

    /** Creates stores with their own client resources and the address of their manifest. */
    public RedisStateStoreFactory() {
        this(ApplicationRedis.NONE);
    }

    /**
     * Creates stores that use a client of the application. Not a constructor: to find the public one without parameters, Java
     * loads the types of all others, and applications without Redis do not have this client.
     *
     * @param shared the client resources of all stores, which are never shut down here; null to create new ones
     * @param standard the connection of manifests without {@code redisHost}; null to require the field
     */
    public static RedisStateStoreFactory sharing(
            @Nullable ClientResources shared, @Nullable RedisConnectionSettings standard) {
        return new RedisStateStoreFactory(new ApplicationRedis(shared, standard));
    }

    private RedisStateStoreFactory(ApplicationRedis application) {
        this.application = application;
    }

    @Override
    public String type() {
        return "state.redis";
    }

    @Override
    public List<MetadataField> fields() {
        return application.fields(MetadataField.number("ttlInSeconds"), MetadataField.string("queryIndexes"));
    }

    @Override
    public StateStore create(ComponentContext context) {
        if (context.metadata().find("queryIndexes") != null) {
            LOG.warn("{}: queryIndexes is left out, because this store does not search yet", context.displayName());
        }
        RedisConnectionSettings settings = application.settings(context);
        return new RedisStateStore(context, settings, application.resources(context, settings));
    }
}
