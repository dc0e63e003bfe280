package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.configuration.ConfigurationStore;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates {@code configuration.redis}: items in the strings of a Redis server, cluster or Sentinel installation, as Dapr has them. */
public final class RedisConfigurationStoreFactory implements ComponentFactory {

    private final ApplicationRedis application;

    /** Creates stores with their own client resources and the address of their manifest. */
    public RedisConfigurationStoreFactory() {
        this(ApplicationRedis.NONE);
    }

    /** Creates stores that use a client of the application; see {@link RedisStateStoreFactory#sharing}. */
    public static RedisConfigurationStoreFactory sharing(
            @Nullable ClientResources shared, @Nullable RedisConnectionSettings standard) {
        return new RedisConfigurationStoreFactory(new ApplicationRedis(shared, standard));
    }

    private RedisConfigurationStoreFactory(ApplicationRedis application) {
        this.application = application;
    }

    @Override
    public String type() {
        return "configuration.redis";
    }

    @Override
    public List<MetadataField> fields() {
        return application.fields(MetadataField.duration("pollInterval").withDefault("5s"));
    }

    @Override
    public ConfigurationStore create(ComponentContext context) {
        Duration pollInterval = context.metadata().duration("pollInterval", Duration.ZERO);
        if (pollInterval.toMillis() < 10) {
            throw new InvalidComponentException("metadata field 'pollInterval' is too short (expected: at least 10ms)");
        }
        return new RedisConfigurationStore(context, application, pollInterval);
    }
}
