package dev.inlay.spring.internal.boot;

import dev.inlay.component.redis.internal.RedisAddress;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Cluster;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Node;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.spring.internal.redis.OnConnectionDetailsCondition;
import dev.inlay.spring.internal.redis.RedisConnectionProperties;
import dev.inlay.spring.internal.redis.RedisTls;
import io.lettuce.core.resource.ClientResources;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} that uses the Redis of a {@link RedisConnectionDetails} bean, such as those
 * of Testcontainers and Docker Compose.
 */
@AutoConfiguration(
        after = RedisAutoConfiguration.class,
        beforeName = "dev.inlay.spring.internal.redis.InlayRedisAutoConfiguration")
@ConditionalOnClass({ClientResources.class, RedisConnectionSettings.class, RedisConnectionDetails.class})
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayRedisConnectionDetailsAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    @Conditional(OnRedisConnectionDetails.class)
    RedisConnectionSettings inlayRedisConnectionSettings(RedisConnectionDetails details, Environment environment) {
        return topology(details)
                .withLogin(new Login(details.getUsername(), details.getPassword()))
                .withTiming(RedisConnectionProperties.of(environment).timing());
    }

    /** Returns settings with the addresses, the database and TLS. */
    private static RedisConnectionSettings topology(RedisConnectionDetails details) {
        RedisConnectionDetails.Sentinel sentinel = details.getSentinel();
        if (sentinel != null) {
            Login login = new Login(sentinel.getUsername(), sentinel.getPassword());
            return RedisConnectionSettings.of(new Sentinel(sentinel.getMaster(), addresses(sentinel.getNodes()), login))
                    .withDatabase(sentinel.getDatabase())
                    .withTls(RedisTls.of(sentinel.getSslBundle()));
        }
        RedisConnectionDetails.Cluster cluster = details.getCluster();
        if (cluster != null) {
            return RedisConnectionSettings.of(new Cluster(addresses(cluster.getNodes())))
                    .withTls(RedisTls.of(cluster.getSslBundle()));
        }
        RedisConnectionDetails.Standalone standalone =
                Objects.requireNonNull(details.getStandalone(), "the RedisConnectionDetails contain no address");
        return RedisConnectionSettings.of(new Node(new RedisAddress(standalone.getHost(), standalone.getPort())))
                .withDatabase(standalone.getDatabase())
                .withTls(RedisTls.of(standalone.getSslBundle()));
    }

    private static List<RedisAddress> addresses(List<RedisConnectionDetails.Node> nodes) {
        return nodes.stream()
                .map(node -> new RedisAddress(node.host(), node.port()))
                .toList();
    }

    static final class OnRedisConnectionDetails extends OnConnectionDetailsCondition {

        OnRedisConnectionDetails() {
            super(RedisConnectionDetails.class);
        }
    }
}
