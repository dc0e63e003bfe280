package dev.inlay.testkit.internal.identity;

import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.PeerIdentity;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A gRPC server that records the identity of its callers. */
final class HealthPort implements AutoCloseable {

    private final AtomicReference<@Nullable SpiffeId> caller = new AtomicReference<>();
    private @Nullable Server server;

    void open(ServerCredentials credentials) {
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0), credentials)
                    .addService(new HealthStatusManager().getHealthService())
                    .intercept(new CallerInterceptor())
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int port() {
        return server == null ? 0 : server.getPort();
    }

    /** Calls the server on a new connection; returns the identity that the server has seen. */
    @Nullable SpiffeId callWith(ChannelCredentials credentials) {
        caller.set(null);
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port(), credentials).build();
        try {
            var unused = HealthGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .check(HealthCheckRequest.getDefaultInstance());
            return caller.get();
        } finally {
            channel.shutdownNow();
        }
    }

    @Override
    public void close() {
        if (server != null) {
            server.shutdownNow();
            server = null;
        }
    }

    private final class CallerInterceptor implements ServerInterceptor {

        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            caller.set(PeerIdentity.of(call.getAttributes()));
            return next.startCall(call, headers);
        }
    }
}
