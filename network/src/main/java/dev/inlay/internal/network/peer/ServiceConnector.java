package dev.inlay.internal.network.peer;

import dev.inlay.internal.network.identity.ServiceNameResolverProvider;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.TimeUnit;
import reactor.netty.resources.LoopResources;

/**
 * Connects to the services of the control plane that serve actors: placement and the scheduler. Thread-safe and
 * non-blocking.
 */
public final class ServiceConnector {

    /** Dapr's keep-alive, by which a host that has disappeared is detected. */
    private static final long KEEP_ALIVE_SECONDS = 3;

    private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

    private final PeerEventLoops loops;
    private final PeerCredentials credentials;

    /** @param loops the event loops to run on; the caller closes them */
    public ServiceConnector(LoopResources loops, PeerCredentials credentials) {
        this.loops = new PeerEventLoops(loops);
        this.credentials = credentials;
    }

    /**
     * Creates a channel, which connects with the first call. If the address is a DNS name for several instances, calls go to
     * one after the other. The caller closes it.
     *
     * @param address host and port
     * @param service the name of the service in its certificate, as {@code dapr-placement}
     */
    public ManagedChannel connect(String address, String service) {
        return NettyChannelBuilder.forTarget(
                        ServiceNameResolverProvider.target(address), credentials.forService(service))
                .eventLoopGroup(loops.clients())
                .channelType(loops.clientChannel())
                .directExecutor()
                .disableRetry()
                .defaultLoadBalancingPolicy("round_robin")
                .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }
}
