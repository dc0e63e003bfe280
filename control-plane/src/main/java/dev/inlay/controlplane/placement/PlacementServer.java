package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.controlplane.identity.RoleIdentity;
import dev.inlay.controlplane.kubernetes.LeaderElection;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.ServerStart;
import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.peer.GrpcServer;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.netty.resources.LoopResources;

/**
 * The placement role. Every replica listens, but only the leader serves hosts. A Lease of Kubernetes elects the leader
 * of several replicas; elsewhere it is the first one of the command line.
 */
final class PlacementServer implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.placement.server");

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** Hosts may ping as often as placement does. */
    private static final Duration PERMITTED_KEEP_ALIVE = Duration.ofSeconds(1);

    /** Room for a host with thousands of actor types. */
    private static final int MAX_MESSAGE_SIZE = 4 << 20;

    private final PlacementOptions options;
    private final ConnectedHosts hosts;
    private final @Nullable RoleIdentity identity;
    private final @Nullable LeaderElection election;
    private final ProcessReadiness.Condition condition;
    private final LoopResources loops;
    private final TimeSource time;
    private @Nullable GrpcServer server;
    private volatile int port;

    /**
     * Creates a server that does not listen yet.
     *
     * @param identity the server certificate, which this starts and stops; null without TLS
     * @param election makes this replica start and stop to lead; null if the leader is fixed
     */
    PlacementServer(
            PlacementOptions options,
            ConnectedHosts hosts,
            @Nullable RoleIdentity identity,
            @Nullable LeaderElection election,
            ProcessReadiness readiness,
            LoopResources loops,
            TimeSource time) {
        this.options = options;
        this.hosts = hosts;
        this.identity = identity;
        this.election = election;
        this.condition = readiness.condition("placement");
        this.loops = loops;
        this.time = time;
    }

    /** @throws AddressUnavailableException if the port is in use */
    @Override
    public void start() {
        LOG.info("Placement service is starting...");
        GrpcServer next = new GrpcServer(
                "placement",
                options.listen(),
                credentials(),
                loops,
                MAX_MESSAGE_SIZE,
                GrpcCallListener.NONE,
                time,
                builder -> builder.keepAliveTime(options.keepAliveInterval().toMillis(), TimeUnit.MILLISECONDS)
                        .keepAliveTimeout(options.times().lease().toMillis(), TimeUnit.MILLISECONDS)
                        .permitKeepAliveTime(PERMITTED_KEEP_ALIVE.toMillis(), TimeUnit.MILLISECONDS)
                        .intercept(new CallerIdentity())
                        .addService(new PlacementService(hosts))
                        .addService(new VersionedPlacementService(hosts)));
        server = next;
        port = ((InetSocketAddress) ServerStart.await(next.start())).getPort();
        LOG.info("Placement service started on port {}", port);
        condition.met();
        LOG.info("Node id={} is waiting for leadership", options.id());
        if (election != null) {
            election.start();
        } else if (options.id().equals(options.leader())) {
            hosts.startLeading();
        } else {
            LOG.warn(
                    "The leader is {}, the first replica in --initial-cluster. No other replica takes over from it"
                            + " (expected: --mode kubernetes and several replicas in --initial-cluster)",
                    options.leader());
        }
    }

    private ServerCredentials credentials() {
        if (identity == null) {
            return InsecureServerCredentials.create();
        }
        identity.start();
        return new IdentityTls(identity, time).server(PeerMatchers.any());
    }

    /** The port; 0 while the server does not listen. */
    int port() {
        return port;
    }

    /** Ends the streams before another replica can become the leader. */
    @Override
    public void stop() {
        LOG.info("Placement service is stopping");
        condition.notMet("it is shutting down");
        hosts.shutDown();
        GrpcServer current = server;
        if (current != null) {
            current.stop(STOP_TIMEOUT).toFuture().join();
        }
        port = 0;
        if (election != null) {
            election.dispose();
        }
        if (identity != null) {
            identity.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return port != 0;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.ROLES;
    }
}
