package dev.inlay.component.redis.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.MetadataField;
import io.lettuce.core.resource.ClientResources;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What Redis components share with the application's own Redis client.
 *
 * @param resources the client resources of all components, which are never shut down here; null to create new ones
 * @param connection the connection of manifests without {@code redisHost}; null to require the field
 */
record ApplicationRedis(
        @Nullable ClientResources resources, @Nullable RedisConnectionSettings connection) {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationRedis.class);

    /** For applications without a Redis client. */
    static final ApplicationRedis NONE = new ApplicationRedis(null, null);

    ApplicationRedis {
        if (resources != null) {
            RedisThreads.markApplicationThreads();
        }
    }

    /** The fields of the connection, and those of the component. */
    List<MetadataField> fields(MetadataField... own) {
        Stream<MetadataField> ofDefaults =
                connection == null ? Stream.empty() : Stream.of(MetadataField.bool(DurabilityCheck.FIELD));
        return Stream.of(RedisMetadata.fields(connection == null).stream(), Stream.of(own), ofDefaults)
                .flatMap(fields -> fields)
                .toList();
    }

    /** The connection of a component. */
    RedisConnectionSettings settings(ComponentContext context) {
        if (connection != null && !RedisMetadata.namesHost(context.metadata())) {
            return connection;
        }
        RedisMetadata.warnings(context.metadata())
                .forEach(warning -> LOG.warn("{}: {}", context.displayName(), warning));
        return RedisMetadata.settings(context.metadata());
    }

    /** The client resources of a component; null to create some. */
    @Nullable ClientResources resources(ComponentContext context, RedisConnectionSettings settings) {
        return resources == null ? null : RedisClientBuilder.derivedResources(resources, settings, context.time());
    }
}
