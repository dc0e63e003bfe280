package dev.inlay.spring.internal.redis;

import dev.inlay.component.redis.internal.RedisAddress;
import dev.inlay.component.redis.internal.RedisConnectionSettings;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Node;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Timing;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Topology;
import io.lettuce.core.RedisURI;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * What Redis components use of Spring Boot's properties {@code spring.data.redis}. Spring Boot's own class has another name
 * in each generation, and is absent in applications on Spring Boot 4 without Spring Data Redis.
 *
 * @param url replaces host, port, database, and the credentials
 * @param timeout of a command
 */
public record RedisConnectionProperties(
        @Nullable String url,
        @DefaultValue("localhost") String host,
        @DefaultValue("6379") int port,
        @DefaultValue("0") int database,
        @Nullable String username,
        @Nullable String password,
        @Nullable Duration timeout,
        @Nullable Duration connectTimeout,
        @DefaultValue Ssl ssl,
        @Nullable Sentinel sentinel,
        @Nullable Nodes cluster,
        @Nullable Nodes masterreplica) {

    /** The prefix of the properties. */
    public static final String PREFIX = "spring.data.redis";

    private static final String TLS_SCHEME = "rediss://";

    /** @param bundle implies {@code enabled} unless that is set */
    public record Ssl(@Nullable Boolean enabled, @Nullable String bundle) {

        /** As in Spring Boot, the empty value of a placeholder names no bundle. */
        public Ssl {
            bundle = StringUtils.hasText(bundle) ? bundle : null;
        }
    }

    public record Sentinel(
            @DefaultValue("") String master,
            @DefaultValue List<String> nodes,
            @Nullable String username,
            @Nullable String password) {}

    public record Nodes(@DefaultValue List<String> nodes) {}

    /** The empty value of a placeholder sets nothing. */
    public RedisConnectionProperties {
        url = StringUtils.hasText(url) ? url : null;
        sentinel = sentinel == null
                        || (sentinel.master().isEmpty() && sentinel.nodes().isEmpty())
                ? null
                : sentinel;
        cluster = cluster == null || cluster.nodes().isEmpty() ? null : cluster;
        masterreplica = masterreplica == null || masterreplica.nodes().isEmpty() ? null : masterreplica;
    }

    /** Reads the properties of an application. */
    public static RedisConnectionProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate(PREFIX, RedisConnectionProperties.class);
    }

    /**
     * Returns the connection that the properties describe.
     *
     * @param bundles null if the application has none
     */
    public RedisConnectionSettings settings(@Nullable SslBundles bundles) {
        RedisURI uri = url == null ? null : RedisURI.create(url);
        Topology topology = topology(uri);
        int named = uri == null ? database : uri.getDatabase();
        return RedisConnectionSettings.of(topology)
                .withDatabase(topology instanceof RedisConnectionSettings.Cluster ? 0 : named)
                .withLogin(url == null ? new Login(username, password) : login(url))
                .withTls(RedisTls.of(tls(bundles)))
                .withTiming(timing());
    }

    /** The timeouts, which {@code ConnectionDetails} do not contain. */
    public Timing timing() {
        Timing defaults = Timing.DEFAULT;
        return new Timing(
                Objects.requireNonNullElse(connectTimeout, defaults.connect()),
                Objects.requireNonNullElse(timeout, defaults.command()),
                defaults.minReconnect(),
                defaults.maxReconnect());
    }

    private Topology topology(@Nullable RedisURI uri) {
        if (sentinel != null) {
            Login login = new Login(sentinel.username(), sentinel.password());
            return new RedisConnectionSettings.Sentinel(sentinel.master(), addresses(sentinel.nodes()), login);
        }
        if (cluster != null) {
            return new RedisConnectionSettings.Cluster(addresses(cluster.nodes()));
        }
        if (masterreplica != null) {
            return new RedisConnectionSettings.MasterReplica(addresses(masterreplica.nodes()));
        }
        return new Node(uri == null ? new RedisAddress(host, port) : new RedisAddress(uri.getHost(), uri.getPort()));
    }

    /** Reads {@code username:password} or only a password, as Spring Boot does. */
    private static Login login(String url) {
        String credentials = URI.create(url).getUserInfo();
        if (credentials == null) {
            return Login.NONE;
        }
        int colon = credentials.indexOf(':');
        String username = colon > 0 ? credentials.substring(0, colon) : null;
        return new Login(username, credentials.substring(colon + 1));
    }

    private @Nullable SslBundle tls(@Nullable SslBundles bundles) {
        boolean enabled = ssl.enabled() != null ? ssl.enabled() : ssl.bundle() != null;
        if (!enabled && (url == null || !url.startsWith(TLS_SCHEME))) {
            return null;
        }
        return ssl.bundle() == null || bundles == null ? SslBundle.systemDefault() : bundles.getBundle(ssl.bundle());
    }

    private static List<RedisAddress> addresses(List<String> nodes) {
        return nodes.stream()
                .map(node -> {
                    int colon = node.lastIndexOf(':');
                    if (colon < 0) {
                        throw new IllegalArgumentException(
                                PREFIX + " has the node '" + node + "' (expected: host:port)");
                    }
                    return new RedisAddress(node.substring(0, colon), Integer.parseInt(node.substring(colon + 1)));
                })
                .toList();
    }
}
