package dev.inlay.component.redis.internal;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import io.lettuce.core.resource.ClientResources;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates {@code cluster.redis}: the members, keys and jobs of a cluster of instances in a Redis server, Redis Cluster or Sentinel
 * installation. Dapr has no such type.
 */
public final class RedisClusterStoreFactory implements ComponentFactory {

    private final ApplicationRedis application;

    /** Creates stores with their own client resources and the address of their manifest. */
    public RedisClusterStoreFactory() {
        this(ApplicationRedis.NONE);
    }

    /** Creates stores that use a client of the application; see {@link RedisStateStoreFactory#sharing}. */
    public static RedisClusterStoreFactory sharing(
            @Nullable ClientResources shared, @Nullable RedisConnectionSettings standard) {
        return new RedisClusterStoreFactory(new ApplicationRedis(shared, standard));
    }

    private RedisClusterStoreFactory(ApplicationRedis application) {
        this.application = application;
    }

    @Override
    public String type() {
        return "cluster.redis";
    }

    @Override
    public List<MetadataField> fields() {
        return application.fields(ClusterKeyNames.FIELD);
    }

    @Override
    public Component create(ComponentContext context) {
        return new RedisClusterStore(new ComponentLink(context, application), ClusterKeyNames.of(context.metadata()));
    }
}
