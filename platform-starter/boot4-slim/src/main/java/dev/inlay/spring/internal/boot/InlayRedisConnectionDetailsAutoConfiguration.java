package dev.inlay.spring.internal.boot;

import dev.inlay.component.redis.internal.RedisAddress;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.MasterReplica;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Node;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.spring.internal.redis.OnConnectionDetailsCondition;
import dev.inlay.spring.internal.redis.RedisConnectionProperties;
import dev.inlay.spring.internal.redis.RedisTls;
import io.lettuce.core.resource.ClientResources;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.util.ReflectionUtils;

/**
 * {@link AutoConfiguration Auto-configuration} that uses the Redis of a {@link DataRedisConnectionDetails} bean, such as those
 * of Testcontainers and Docker Compose.
 */
@AutoConfiguration(
        after = DataRedisAutoConfiguration.class,
        beforeName = "dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration")
@ConditionalOnClass({ClientResources.class, RedisConnectionSettings.class, DataRedisConnectionDetails.class})
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayRedisConnectionDetailsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    @Conditional(OnRedisConnectionDetails.class)
    RedisConnectionSettings inlayRedisConnectionSettings(DataRedisConnectionDetails details, Environment environment) {
        return topology(details)
                .withLogin(new Login(details.getUsername(), details.getPassword()))
                .withTiming(RedisConnectionProperties.of(environment).timing());
    }

    /** Returns settings with the addresses, the database and TLS. */
    private static RedisConnectionSettings topology(DataRedisConnectionDetails details) {
        DataRedisConnectionDetails.Sentinel sentinel = details.getSentinel();
        if (sentinel != null) {
            Login login = new Login(sentinel.getUsername(), sentinel.getPassword());
            return RedisConnectionSettings.of(new Sentinel(sentinel.getMaster(), addresses(sentinel.getNodes()), login))
                    .withDatabase(sentinel.getDatabase())
                    .withTls(RedisTls.of(details.getSslBundle()));
        }
        DataRedisConnectionDetails.Cluster cluster = details.getCluster();
        if (cluster != null) {
            return RedisConnectionSettings.of(new Cluster(addresses(cluster.getNodes())))
                    .withTls(RedisTls.of(details.getSslBundle()));
        }
        DataRedisConnectionDetails.MasterReplica replicated = details.getMasterReplica();
        if (replicated != null) {
            return RedisConnectionSettings.of(new MasterReplica(addresses(replicated.getNodes())))
                    .withDatabase(databaseOf(replicated))
                    .withTls(RedisTls.of(details.getSslBundle()));
        }
        DataRedisConnectionDetails.Standalone standalone =
                Objects.requireNonNull(details.getStandalone(), "the DataRedisConnectionDetails contain no address");
        return RedisConnectionSettings.of(new Node(new RedisAddress(standalone.getHost(), standalone.getPort())))
                .withDatabase(standalone.getDatabase())
                .withTls(RedisTls.of(details.getSslBundle()));
    }

    /** Spring Boot 4.0.0 lacks the method, and uses the database 0. */
    private static int databaseOf(DataRedisConnectionDetails.MasterReplica details) {
        Method getter = ReflectionUtils.findMethod(DataRedisConnectionDetails.MasterReplica.class, "getDatabase");
        return getter != null && ReflectionUtils.invokeMethod(getter, details) instanceof Integer database
                ? database
                : 0;
    }

    private static List<RedisAddress> addresses(List<DataRedisConnectionDetails.Node> nodes) {
        return nodes.stream()
                .map(node -> new RedisAddress(node.host(), node.port()))
                .toList();
    }

    static final class OnRedisConnectionDetails extends OnConnectionDetailsCondition {

        OnRedisConnectionDetails() {
            super(DataRedisConnectionDetails.class);
        }
    }
}
