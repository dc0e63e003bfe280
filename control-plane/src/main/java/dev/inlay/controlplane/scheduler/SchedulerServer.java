package dev.inlay.controlplane.scheduler;

import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.controlplane.identity.RoleIdentity;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.ServerStart;
import dev.inlay.controlplane.scheduler.store.JdbcJobStore;
import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.trigger.DatabaseClock;
import dev.inlay.internal.job.trigger.ReplicaRegistration;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.peer.GrpcServer;
import dev.inlay.internal.sql.ExpiryCleanup;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.InsecureServerCredentials;
import io.grpc.ServerCredentials;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.ZoneId;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/** The scheduler role. Every replica serves all calls, and triggers the jobs that it claims. */
final class SchedulerServer implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.scheduler.server");

    /** The time for running triggers to end. Other replicas repeat those that take longer. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration METRICS_INTERVAL = Duration.ofSeconds(1);
    private static final Duration TRIM_INTERVAL = Duration.ofMinutes(1);

    /** Dapr's keep-alive, by which a sidecar that has disappeared is detected. */
    private static final long KEEP_ALIVE_SECONDS = 3;

    private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

    /** Sidecars ping as often. */
    private static final long PERMITTED_KEEP_ALIVE_SECONDS = 2;

    private final SchedulerOptions options;
    private final @Nullable RoleIdentity identity;
    private final JdbcJobStore store;
    private final @Nullable DeletedNamespaces namespaces;
    private final SchedulerMetrics metrics;
    private final LoopResources loops;
    private final TimeSource time;
    private final DatabaseClock clock;
    private final Scheduler thread = Schedulers.newSingle("scheduler-triggers", true);
    private final JobTimes times = new JobTimes(ZoneId.systemDefault());
    private final SchedulerLimits limits =
            SchedulerLimits.ofHeap(Runtime.getRuntime().maxMemory());
    private final TriggerLoop triggers;
    private final ReplicaRegistration membership;
    private final SchedulerService service;
    private final FailedTriggerService failedTriggers;
    private final JobControlService control;
    private final RuleRelayService ruleRelay;
    private final Disposable.Swap sampling = Disposables.swap();
    private @Nullable GrpcServer server;
    private volatile int port;

    /**
     * Creates a server that does not listen yet.
     *
     * @param identity the server certificate, which this starts and stops; null without TLS
     * @param kubernetes null outside of Kubernetes
     */
    SchedulerServer(
            SchedulerOptions options,
            @Nullable RoleIdentity identity,
            @Nullable KubernetesClient kubernetes,
            ProcessReadiness readiness,
            ProcessExit exit,
            SchedulerMetrics metrics,
            LoopResources loops,
            TimeSource time) {
        this.options = options;
        this.identity = identity;
        this.store = new JdbcJobStore(options.databaseUrl(), options.credentials());
        this.namespaces = kubernetes == null ? null : new DeletedNamespaces(kubernetes, store);
        this.metrics = metrics;
        this.loops = loops;
        this.time = time;
        this.clock = store.clock(time);
        this.triggers = new TriggerLoop(store, times, metrics, limits.claimed(), limits.sent(), thread, clock.time());
        ProcessReadiness.Condition database = readiness.condition("the scheduler's database");
        this.membership = new ReplicaRegistration(
                store,
                triggers,
                options.id(),
                options.address(),
                new ReplicaRegistration.Availability(database::met, database::notMet),
                () -> exit.fail(
                        Role.SCHEDULER.scope(),
                        "another scheduler uses the same database with the id " + options.id()
                                + " (expected: a different --id for each replica)"),
                time);
        AppAuthorization authorization = new AppAuthorization(identity != null, metrics::unauthorized);
        this.service = new SchedulerService(
                store, triggers, times, membership.addresses(), authorization, metrics, clock.time());
        this.failedTriggers = new FailedTriggerService(store.failedTriggers(), service, authorization, clock.time());
        this.control = new JobControlService(store, triggers, service, authorization, clock.time());
        this.ruleRelay = new RuleRelayService(new RuleRegistry(limits.rules()), authorization);
    }

    /** @throws AddressUnavailableException if the port is in use */
    @Override
    public void start() {
        LOG.info("Dapr Scheduler is starting...");
        if (!store.isShared()) {
            LOG.info("Jobs are kept in a file; several replicas need --database-url with PostgreSQL");
        }
        membership.start(clock);
        if (namespaces != null) {
            var unused = namespaces.start();
        }
        GrpcServer next = new GrpcServer(
                "the scheduler",
                options.listen(),
                credentials(),
                loops,
                limits.message(),
                GrpcCallListener.NONE,
                time,
                builder -> builder.keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                        .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .permitKeepAliveTime(PERMITTED_KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                        .intercept(new CallerIdentity())
                        .addService(service)
                        .addService(failedTriggers)
                        .addService(control)
                        .addService(ruleRelay));
        server = next;
        port = ((InetSocketAddress) ServerStart.await(next.start())).getPort();
        sampling.update(Disposables.composite(
                trimRegularly(),
                Flux.interval(METRICS_INTERVAL, time.scheduler())
                        .onBackpressureDrop()
                        .subscribe(tick -> triggers.inspect(metrics::sample))));
        LOG.info("Running gRPC server on port {}", port);
    }

    private Disposable trimRegularly() {
        return ExpiryCleanup.repeat(
                TRIM_INTERVAL,
                Mono.defer(() -> store.failedTriggers()
                        .trim(JobKeys.FAILED, clock.time().now())
                        .then(store.documents().expire(clock.time().now()))),
                time);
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

    /** Returns the claimed triggers, so that another replica goes on at once. */
    @Override
    public void stop() {
        LOG.info("Dapr Scheduler is stopping");
        // Calls are still served: running triggers may schedule or delete jobs before they end.
        triggers.stop()
                .timeout(DRAIN_TIMEOUT, Mono.empty(), time.scheduler())
                .toFuture()
                .join();
        service.shutDown();
        ruleRelay.shutDown();
        sampling.dispose();
        membership.stop();
        clock.stop();
        if (namespaces != null) {
            namespaces.stop();
        }
        GrpcServer current = server;
        Mono<Void> closed = Mono.fromRunnable(triggers::close)
                .then(current == null ? Mono.empty() : current.stop(STOP_TIMEOUT))
                .then(store.leave().timeout(STOP_TIMEOUT, time.scheduler()).onErrorComplete());
        closed.toFuture().join();
        port = 0;
        store.close();
        thread.dispose();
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
