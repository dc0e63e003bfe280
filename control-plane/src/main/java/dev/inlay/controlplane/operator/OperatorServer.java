package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.controlplane.kubernetes.LeaderElection;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.time.TimeSource;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * The operator role. Every replica serves the API and the conversion webhook; only the leader writes to the cluster.
 */
final class OperatorServer implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.operator");
    private static final Logger API_LOG = LoggerFactory.getLogger("dapr.operator.api");

    /** The time for streams to end before they are cancelled. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final Duration MIN_KEEP_ALIVE = Duration.ofSeconds(10);

    private final InetSocketAddress listen;
    private final WorkloadIdentity identity;
    private final OperatorService service;
    private final ResourceCache resources;
    private final ConversionWebhook webhook;
    private final LeaderTasks leaderTasks;
    private final @Nullable LeaderElection election;
    private final ProcessReadiness.Condition condition;
    private final TimeSource time;
    private final Disposable.Swap startingTasks = Disposables.swap();
    private volatile @Nullable Server server;

    /**
     * Creates a server that does not listen yet.
     *
     * @param listen the address of the API
     * @param identity the server certificate; must be available when this starts
     * @param election null if this replica is always the leader
     */
    OperatorServer(
            InetSocketAddress listen,
            WorkloadIdentity identity,
            OperatorService service,
            ResourceCache resources,
            ConversionWebhook webhook,
            LeaderTasks leaderTasks,
            @Nullable LeaderElection election,
            ProcessReadiness readiness,
            TimeSource time) {
        this.listen = listen;
        this.identity = identity;
        this.service = service;
        this.resources = resources;
        this.webhook = webhook;
        this.leaderTasks = leaderTasks;
        this.election = election;
        this.condition = readiness.condition("the operator's API");
        this.time = time;
    }

    /** @throws AddressUnavailableException if a port is in use */
    @Override
    public void start() {
        LOG.info("Operator is starting");
        resources.start();
        LOG.info("Starting the API for sidecars and embedded runtimes");
        Server next = NettyServerBuilder.forAddress(listen, new IdentityTls(identity, time).server(PeerMatchers.any()))
                // The methods read secrets and list pods, which blocks.
                .executor(task -> Schedulers.boundedElastic().schedule(task))
                .permitKeepAliveTime(MIN_KEEP_ALIVE.toSeconds(), TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .intercept(new CallerIdentity())
                .addService(service)
                .build();
        try {
            next.start();
        } catch (IOException e) {
            throw new AddressUnavailableException(
                    "the operator's API", listen.getHostString() + ":" + listen.getPort(), e);
        }
        server = next;
        API_LOG.info("Starting gRPC server on :{}", next.getPort());
        webhook.start(identity);
        condition.met();
        if (election == null) {
            startingTasks.update(Mono.fromRunnable(leaderTasks::start)
                    .subscribeOn(Schedulers.boundedElastic())
                    .doOnError(
                            error -> LOG.error("Trying again in {} s: {}", RETRY_DELAY.toSeconds(), error.getMessage()))
                    .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_DELAY).scheduler(time.scheduler()))
                    .subscribe());
        } else {
            election.start();
        }
        LOG.info("Operator is ready");
    }

    /** The port of the API; 0 while it is not served. */
    int port() {
        Server current = server;
        return current == null ? 0 : current.getPort();
    }

    @Override
    public void stop() {
        LOG.info("Operator is stopping");
        condition.notMet("it is shutting down");
        service.shutDown();
        Server current = server;
        server = null;
        if (current != null) {
            current.shutdown();
            awaitTermination(current);
        }
        if (election != null) {
            election.dispose();
        }
        startingTasks.dispose();
        leaderTasks.stop();
        webhook.stop();
        resources.stop();
    }

    private static void awaitTermination(Server server) {
        try {
            if (!server.awaitTermination(SHUTDOWN_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            server.shutdownNow();
        }
    }

    @Override
    public boolean isRunning() {
        return server != null;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.ROLES;
    }
}
