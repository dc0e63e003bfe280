package dev.inlay.internal.network.peer;

import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.unix.DomainSocketAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/** A gRPC server on one address, with Dapr's timeouts and limits. Thread-safe; can be started once. */
public final class GrpcServer {

    private static final Logger LOG = LoggerFactory.getLogger(GrpcServer.class);

    private static final Duration KEEP_ALIVE = Duration.ofSeconds(10);
    private static final Duration KEEP_ALIVE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration PERMITTED_KEEP_ALIVE = Duration.ofSeconds(8);
    private static final Duration IDLE = Duration.ofMinutes(3);
    private static final Duration TERMINATION_TIMEOUT = Duration.ofSeconds(2);

    /** The limit of daprd for the metadata of a call, in bytes. */
    private static final int MAX_METADATA = 64 << 10;

    private final String name;
    private final SocketAddress address;
    private final Server server;
    private final AcceptedConnections connections = new AcceptedConnections(
            connection -> connection.pipeline().addLast(new DataFrameCopier(), new OversizedRequests()));

    /**
     * Creates the server without starting it.
     *
     * @param name its name in messages, as {@code the internal gRPC port}
     * @param address where to listen: an internet address, port 0 for any free one, or a Unix domain socket
     * @param loops the event loops to run on; the caller closes them
     * @param maxMessageSize the largest message, in bytes
     * @param calls is notified of every call that has ended
     * @param content adds the services
     * @throws IllegalStateException if a Unix domain socket is configured and not supported on this system
     */
    public GrpcServer(
            String name,
            SocketAddress address,
            ServerCredentials credentials,
            LoopResources loops,
            int maxMessageSize,
            GrpcCallListener calls,
            TimeSource time,
            Consumer<NettyServerBuilder> content) {
        this.name = name;
        this.address = address;
        CancellationLogFilter.install();
        PeerEventLoops eventLoops = new PeerEventLoops(loops);
        NettyServerBuilder builder = NettyServerBuilder.forAddress(address, credentials)
                .bossEventLoopGroup(eventLoops.acceptors())
                .workerEventLoopGroup(eventLoops.servers())
                .channelFactory(connections.addTo(HandshakeFailureLogger.channelFactory(
                        address instanceof DomainSocketAddress
                                ? eventLoops.serverDomainSocketChannel()
                                : eventLoops.serverChannel(),
                        time)))
                .directExecutor()
                .keepAliveTime(KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(PERMITTED_KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveWithoutCalls(true)
                .maxConnectionIdle(IDLE.toMillis(), TimeUnit.MILLISECONDS)
                .maxInboundMetadataSize(MAX_METADATA)
                .maxInboundMessageSize(maxMessageSize);
        if (calls != GrpcCallListener.NONE) {
            builder.addStreamTracerFactory(new ServerCallTracerFactory(calls, time));
        }
        content.accept(builder);
        CallMemory.addTo(builder);
        this.server = builder.build();
    }

    /**
     * Starts to listen. Replaces a socket file that another process has left.
     *
     * @return the address; fails with {@link AddressUnavailableException} if it cannot be used
     */
    public Mono<SocketAddress> start() {
        return Mono.<SocketAddress>fromCallable(() -> {
                    try {
                        deleteSocketFile();
                        return server.start().getListenSockets().get(0);
                    } catch (IOException e) {
                        throw new AddressUnavailableException(name, format(address), e);
                    }
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    /**
     * Rejects new calls, waits for current ones, and cancels those that remain after the grace period. Completes when
     * the address is free. Can be called again.
     */
    public Mono<Void> stop(Duration gracePeriod) {
        return Mono.<Void>fromRunnable(() -> stopBlocking(gracePeriod)).subscribeOn(Schedulers.boundedElastic());
    }

    /** Makes all clients connect again. Their calls in progress can finish. */
    void closeConnections() {
        connections.close();
    }

    private void stopBlocking(Duration gracePeriod) {
        server.shutdown();
        try {
            if (!server.awaitTermination(gracePeriod.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.warn(
                        "calls in progress did not end within {} and are cancelled (cure in an application: raise"
                                + " inlay.shutdown-grace, or --dapr-graceful-shutdown-seconds of its sidecar)",
                        gracePeriod);
                server.shutdownNow();
                if (!server.awaitTermination(TERMINATION_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                    LOG.warn("{} still has open calls", name);
                }
            }
            deleteSocketFile();
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            LOG.warn("the socket file {} could not be deleted: {}", address, e.getMessage());
        }
    }

    private void deleteSocketFile() throws IOException {
        if (address instanceof DomainSocketAddress socket) {
            Files.deleteIfExists(Path.of(socket.path()));
        }
    }

    private static String format(SocketAddress address) {
        return address instanceof InetSocketAddress internet
                ? internet.getHostString() + ":" + internet.getPort()
                : address.toString();
    }
}
