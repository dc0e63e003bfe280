package dev.inlay.component.redis.internal;

import dev.inlay.component.redis.internal.RedisConnectionSettings.Login;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Sentinel;
import dev.inlay.component.redis.internal.RedisConnectionSettings.Tls;
import dev.inlay.time.TimeSource;
import io.lettuce.core.ClientOptions;
import io.lettuce.core.ClientOptions.DisconnectedBehavior;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.TcpUserTimeoutOptions;
import io.lettuce.core.StaticCredentialsProvider;
import io.lettuce.core.TimeoutOptions;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.metrics.CommandLatencyRecorder;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.DefaultClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.EpollProvider;
import io.lettuce.core.resource.NettyCustomizer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.netty.resources.LoopResources;

/** Converts {@link RedisConnectionSettings} to options of Lettuce. */
final class RedisClientBuilder {

    private static final Duration TOPOLOGY_REFRESH = Duration.ofSeconds(30);
    private static final Duration KEEPALIVE_TIMEOUT = Duration.ofSeconds(15);

    /** Added to Lettuce's own timeout, so that ours, with the better error message, ends a command first. */
    private static final Duration AFTER_TIMEOUT = Duration.ofMillis(500);

    private RedisClientBuilder() {}

    /**
     * New client resources, which the caller must shut down.
     *
     * @param loops the event loops of the runtime; null to create some
     */
    static ClientResources ownResources(
            RedisConnectionSettings settings, @Nullable LoopResources loops, TimeSource time) {
        DefaultClientResources.Builder builder = DefaultClientResources.builder();
        if (loops != null && BorrowedLoops.canBorrow()) {
            builder.eventLoopGroupProvider(new BorrowedLoops(loops));
        }
        return builder.threadFactoryProvider(RedisThreads.own())
                // Lettuce's histograms are not used: the runtime measures operations.
                .commandLatencyRecorder(CommandLatencyRecorder.disabled())
                .nettyCustomizer(customizer(DefaultClientResources.DEFAULT_NETTY_CUSTOMIZER, settings, time))
                .reconnectDelay(reconnectDelay(settings))
                .build();
    }

    /**
     * The application's client resources with the reconnect delay of these settings. They share its threads, so they
     * need no shutdown.
     */
    static ClientResources derivedResources(ClientResources shared, RedisConnectionSettings settings, TimeSource time) {
        return new DerivedResources(
                shared, customizer(shared.nettyCustomizer(), settings, time), reconnectDelay(settings));
    }

    private static NettyCustomizer customizer(
            NettyCustomizer present, RedisConnectionSettings settings, TimeSource time) {
        Duration reply = settings.timing().command();
        Duration limit = reply.isZero() ? KEEPALIVE_TIMEOUT : reply.plus(AFTER_TIMEOUT);
        return new ReplyTimeout(
                new FailPendingOnDisconnect(new BatchedFlushes(new CloseOnReadFailure(present))), time, limit);
    }

    private static Supplier<Delay> reconnectDelay(RedisConnectionSettings settings) {
        Duration lower = settings.timing().minReconnect();
        Duration upper = settings.timing().maxReconnect();
        return () -> Delay.exponential(lower, upper, 2, TimeUnit.MILLISECONDS);
    }

    /** The address of a single server or of the Sentinels. */
    static RedisURI uri(RedisConnectionSettings settings) {
        if (settings.topology() instanceof Sentinel sentinel) {
            RedisURI.Builder builder = RedisURI.builder().withSentinelMasterId(sentinel.master());
            for (RedisAddress address : sentinel.addresses()) {
                builder.withSentinel(endpoint(address, sentinel.login(), settings));
            }
            RedisURI uri = builder.withDatabase(settings.database()).build();
            logIn(uri, settings.login());
            encrypt(uri, settings);
            return uri;
        }
        RedisURI uri = endpoint(settings.topology().addresses().get(0), settings.login(), settings);
        uri.setDatabase(settings.database());
        return uri;
    }

    /** The addresses of the first cluster nodes to connect to. */
    static List<RedisURI> clusterUris(RedisConnectionSettings settings) {
        return settings.topology().addresses().stream()
                .map(address -> endpoint(address, settings.login(), settings))
                .toList();
    }

    static RedisURI endpoint(RedisAddress address, Login login, RedisConnectionSettings settings) {
        RedisURI uri = RedisURI.create(address.host(), address.port());
        logIn(uri, login);
        encrypt(uri, settings);
        return uri;
    }

    private static void logIn(RedisURI uri, Login login) {
        String password = login.password();
        if (password != null) {
            RedisCredentials credentials = RedisCredentials.just(login.username(), password);
            // With a provider that is not immediate, Lettuce can end the handshake outside of the event loop. It then
            // reports the connection before that takes commands, and rejects the first one.
            uri.setCredentialsProvider(new StaticCredentialsProvider(credentials));
        }
    }

    private static void encrypt(RedisURI uri, RedisConnectionSettings settings) {
        Tls tls = settings.tls();
        uri.setSsl(tls != null);
        uri.setVerifyPeer(tls != null && tls.verifyPeer());
        // Also limits the handshake of each connection.
        uri.setTimeout(settings.timing().connect());
    }

    /** Options of a client that rejects commands without a connection, and reconnects automatically. */
    static ClientOptions options(RedisConnectionSettings settings) {
        ClientOptions.Builder builder = ClientOptions.builder();
        configure(builder, settings);
        return builder.build();
    }

    /** The same as {@link #options} for a client that follows moved slots. */
    static ClusterClientOptions clusterOptions(RedisConnectionSettings settings) {
        ClusterClientOptions.Builder builder = ClusterClientOptions.builder();
        configure(builder, settings);
        builder.topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                .enableAllAdaptiveRefreshTriggers()
                .adaptiveRefreshTriggersTimeout(TopologyRefresh.INTERVAL)
                .enablePeriodicRefresh(TOPOLOGY_REFRESH)
                .build());
        return new ClusterOptions(builder.build());
    }

    private static void configure(ClientOptions.Builder builder, RedisConnectionSettings settings) {
        SocketOptions.Builder socket = SocketOptions.builder()
                .connectTimeout(settings.timing().connect())
                .keepAlive(true);
        if (EpollProvider.isAvailable()) {
            // Without it, a lost connection may stay undetected for a quarter of an hour.
            socket.tcpUserTimeout(TcpUserTimeoutOptions.builder()
                    .enable()
                    .tcpUserTimeout(KEEPALIVE_TIMEOUT)
                    .build());
        }
        builder.autoReconnect(true)
                .disconnectedBehavior(DisconnectedBehavior.REJECT_COMMANDS)
                .timeoutOptions(TimeoutOptions.enabled(settings.timing().command()))
                .socketOptions(socket.build());
        Tls tls = settings.tls();
        if (tls != null && tls.options() != null) {
            builder.sslOptions(tls.options());
        }
    }
}
