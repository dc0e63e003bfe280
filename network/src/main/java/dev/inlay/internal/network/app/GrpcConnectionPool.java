package dev.inlay.internal.network.app;

import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ChannelCredentials;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.HttpResources;
import reactor.netty.resources.LoopResources;

/**
 * A pool of connections to an application that speaks gRPC. It starts with one connection and opens another when all
 * have reached {@link #MAX_CALLS_PER_CONNECTION}. After a failure it reconnects with the next call instead of waiting
 * for gRPC's backoff, so that a restarted application is reachable at once. Any certificate is accepted, because the
 * connection does not leave the machine.
 *
 * <p>Thread-safe. Invariant: {@link #connections} holds all connections, and none is added after {@link #close}.
 */
final class GrpcConnectionPool extends Channel {

    /** The usual limit of servers, and Dapr's. */
    private static final int MAX_CALLS_PER_CONNECTION = 100;

    private final Supplier<ManagedChannel> factory;
    private final List<Connection> connections = new CopyOnWriteArrayList<>();
    private boolean closed;

    /** A connection with its number of current calls. */
    private record Connection(ManagedChannel channel, AtomicInteger calls) {

        boolean tryAcquire() {
            if (calls.incrementAndGet() <= MAX_CALLS_PER_CONNECTION) {
                return true;
            }
            calls.decrementAndGet();
            return false;
        }
    }

    GrpcConnectionPool(AppOptions options, int maxMessageSize, GrpcCallListener calls, TimeSource time) {
        LoopResources loops = HttpResources.get();
        EventLoopGroup group = loops.onClient(LoopResources.DEFAULT_NATIVE);
        this.factory = () -> {
            NettyChannelBuilder builder = NettyChannelBuilder.forAddress(
                            options.address(),
                            options.port(),
                            credentials(options.protocol().isSecure()))
                    .eventLoopGroup(group)
                    .channelType(loops.onChannelClass(SocketChannel.class, group))
                    .directExecutor()
                    .disableRetry()
                    .maxInboundMessageSize(maxMessageSize)
                    .intercept(new ConnectionFailureInterceptor(
                            "application " + options.appId() + " at " + options.authority()));
            return CallTracingInterceptor.addTo(builder, calls, time).build();
        };
        connections.add(new Connection(factory.get(), new AtomicInteger()));
    }

    private static ChannelCredentials credentials(boolean secure) {
        return secure
                ? TlsChannelCredentials.newBuilder()
                        .trustManager(InsecureTrustManagerFactory.INSTANCE.getTrustManagers())
                        .build()
                : InsecureChannelCredentials.create();
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        Connection connection = acquire();
        if (connection.channel().getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            connection.channel().resetConnectBackoff();
        }
        return new CountedCall<>(connection.channel().newCall(method, options), connection.calls());
    }

    private Connection acquire() {
        for (Connection connection : connections) {
            if (connection.tryAcquire()) {
                return connection;
            }
        }
        return open();
    }

    private synchronized Connection open() {
        if (closed) {
            // The channel is shut down, so the call fails.
            Connection first = connections.get(0);
            first.calls().incrementAndGet();
            return first;
        }
        Connection connection = new Connection(factory.get(), new AtomicInteger(1));
        connections.add(connection);
        return connection;
    }

    @Override
    public String authority() {
        return connections.get(0).channel().authority();
    }

    /** Closes the connections and fails their current calls. */
    Mono<Void> close() {
        return Mono.<Void>fromRunnable(this::closeAll).subscribeOn(Schedulers.boundedElastic());
    }

    private synchronized void closeAll() {
        closed = true;
        connections.forEach(connection -> connection.channel().shutdownNow());
    }

    /** Decreases the number of calls once when the call ends. */
    private static final class CountedCall<Q, A> extends SimpleForwardingClientCall<Q, A> {

        private final AtomicInteger calls;
        private final AtomicBoolean active = new AtomicBoolean(true);
        private volatile boolean started;

        CountedCall(ClientCall<Q, A> call, AtomicInteger calls) {
            super(call);
            this.calls = calls;
        }

        @Override
        public void start(Listener<A> listener, Metadata headers) {
            started = true;
            super.start(
                    new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            ended();
                            super.onClose(status, trailers);
                        }
                    },
                    headers);
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            super.cancel(message, cause);
            if (!started) {
                ended();
            }
        }

        private void ended() {
            if (active.compareAndSet(true, false)) {
                calls.decrementAndGet();
            }
        }
    }
}
