package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.network.app.CallTracingInterceptor;
import dev.inlay.internal.network.app.ConnectionFailureInterceptor;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.LoadBalancerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverRegistry;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A cache of connections, for each pair of address and application. They are opened on first use and closed when
 * idle. Thread-safe.
 */
final class PeerConnections {

    private static final int MAX_LANES = 4;
    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);
    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration IDLE = Duration.ofMinutes(3);

    private final PeerEventLoops loops;
    private final PeerCredentials credentials;
    private final int maxMessageSize;
    private final GrpcCallListener calls;
    private final TimeSource time;
    private final TlsFailureInterceptors tlsFailures;
    private final Map<Key, Connection> connections = new ConcurrentHashMap<>();

    /** An address can be taken over by another application, which has another certificate. */
    private record Key(PeerAddress address, AppIdentity callee) {}

    PeerConnections(
            PeerEventLoops loops,
            PeerCredentials credentials,
            int maxMessageSize,
            GrpcCallListener calls,
            TimeSource time) {
        this.calls = calls;
        this.loops = loops;
        this.credentials = credentials;
        this.maxMessageSize = maxMessageSize;
        this.time = time;
        this.tlsFailures = new TlsFailureInterceptors(credentials::describe, time);
    }

    /**
     * Loads gRPC's service providers. Otherwise the first connection loads them, which reads files on an event loop.
     * Blocks.
     */
    static void loadGrpcExtensions() {
        NameResolverRegistry.getDefaultRegistry();
        LoadBalancerRegistry.getDefaultRegistry();
    }

    /** The connections to an address. They may not be established yet. */
    PeerLanes get(PeerAddress address, AppIdentity callee) {
        Key key = new Key(address, callee);
        Connection connection = connections.get(key);
        if (connection == null) {
            closeUnused();
            connection = connections.computeIfAbsent(key, this::open);
        }
        connection.lastUsed = time.nanoTime();
        return connection.lanes;
    }

    /** The first connection to an address, for calls of any service. */
    Channel channel(PeerAddress address, AppIdentity callee) {
        ManagedChannel channel = get(address, callee).first();
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            // Callers delay their retries. gRPC's back-off would refuse a restarted host for up to two minutes.
            channel.resetConnectBackoff();
        }
        return channel;
    }

    /** Removes a failed connection. Its current calls can finish. */
    void drop(PeerAddress address, AppIdentity callee) {
        Connection connection = connections.remove(new Key(address, callee));
        if (connection != null) {
            connection.lanes.close(ManagedChannel::shutdown);
        }
    }

    void closeAll() {
        close(address -> true);
    }

    /** Closes the connections to some addresses; their current calls fail. */
    void close(Predicate<PeerAddress> isClosed) {
        connections.keySet().stream()
                .filter(key -> isClosed.test(key.address()))
                .forEach(key -> {
                    Connection connection = connections.remove(key);
                    if (connection != null) {
                        connection.lanes.close(ManagedChannel::shutdownNow);
                    }
                });
    }

    /** gRPC closes idle sockets itself; this removes the channels of addresses that are no longer used. */
    private void closeUnused() {
        connections.forEach((key, connection) -> {
            boolean unused = time.since(connection.lastUsed).compareTo(IDLE) > 0;
            if (unused && connection.lanes.isIdle()) {
                connections.remove(key, connection);
                connection.lanes.close(ManagedChannel::shutdown);
            }
        });
    }

    private Connection open(Key key) {
        int maxLanes =
                Math.min(MAX_LANES, Math.min(loops.count(), Runtime.getRuntime().availableProcessors()));
        return new Connection(new PeerLanes(maxLanes, () -> lane(key)), time.nanoTime());
    }

    private PeerLanes.Lane lane(Key key) {
        EventLoop loop = loops.servers().next();
        PeerAddress address = key.address();
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(
                        address.host(), address.port(), credentials.forClient(key.callee()))
                .eventLoopGroup(loop)
                .channelType(loops.clientChannel())
                .directExecutor()
                .disableRetry()
                .keepAliveTime(KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveWithoutCalls(true)
                .idleTimeout(IDLE.toMillis(), TimeUnit.MILLISECONDS)
                .maxInboundMessageSize(maxMessageSize);
        if (credentials instanceof MemberCredentials member) {
            // First, so that it also sees the reused streams.
            builder.intercept(new OutgoingMemberCalls(member.gate(), address, loop));
        }
        builder.intercept(tlsFailures.forCallee("'" + key.callee().appId() + "' at " + address))
                // It receives the status after the interceptor above has changed it.
                .intercept(new ConnectionFailureInterceptor(
                        address + " of " + key.callee().appId()))
                // After those, so that they describe the failures of its streams, too.
                .intercept(new CallerStreams(calls, time));
        return new PeerLanes.Lane(
                CallTracingInterceptor.addTo(builder, calls, time).build(), loop);
    }

    private static final class Connection {
        private final PeerLanes lanes;
        private volatile long lastUsed;

        Connection(PeerLanes lanes, long lastUsed) {
            this.lanes = lanes;
            this.lastUsed = lastUsed;
        }
    }
}
