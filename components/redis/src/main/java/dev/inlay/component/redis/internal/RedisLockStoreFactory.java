package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.internal.lock.LazyLockStore;
import dev.inlay.lock.LockStore;
import io.lettuce.core.resource.ClientResources;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates {@code lock.redis}: locks in a Redis server, cluster or Sentinel installation, compatible with Dapr's. */
public final class RedisLockStoreFactory implements ComponentFactory {

    private final ApplicationRedis application;

    /** Creates stores with their own client resources and the address of their manifest. */
    public RedisLockStoreFactory() {
        this(ApplicationRedis.NONE);
    }

    /** Creates stores that use a client of the application; see {@link RedisStateStoreFactory#sharing}. */
    public static RedisLockStoreFactory sharing(
            @Nullable ClientResources shared, @Nullable RedisConnectionSettings standard) {
        return new RedisLockStoreFactory(new ApplicationRedis(shared, standard));
    }

    private RedisLockStoreFactory(ApplicationRedis application) {
        this.application = application;
    }

    @Override
    public String type() {
        return "lock.redis";
    }

    @Override
    public List<MetadataField> fields() {
        return application.fields(MetadataField.bool(LazyLockStore.FIELD));
    }

    @Override
    public LockStore create(ComponentContext context) {
        return LazyLockStore.ifRequested(context, new RedisLockStore(context, application));
    }
}
