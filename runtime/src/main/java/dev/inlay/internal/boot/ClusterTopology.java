package dev.inlay.internal.boot;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.cluster.ApplicationJobs;
import dev.inlay.internal.cluster.Cluster;
import dev.inlay.internal.cluster.ClusterMeters;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.move.MoveRecordStore;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.job.trigger.DatabaseClock;
import dev.inlay.internal.peer.ActorCallEncoding;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A member of a cluster whose database has the member list, the keys and the jobs. */
final class ClusterTopology implements Topology {

    private final AppIdentity app;
    private final DatabaseClock clock;
    private final Cluster cluster;
    private final ComponentHandle<ClusterStore> store;
    private final JobScheduler scheduler;
    private final boolean isClient;
    private final boolean expectsPort;
    private final Mono<Void> callsDrained;

    ClusterTopology(RuntimeBuilder builder, ClusterSettings settings, ComponentRegistry registry) {
        this.store = store(settings, registry);
        this.app = builder.options.app();
        this.isClient = settings.isClient();
        this.cluster = new Cluster(settings, app, store, builder.time);
        this.expectsPort = !isClient && settings.calls() != ClusterSettings.Calls.DATABASE;
        this.callsDrained = cluster.drainCalls()
                .timeout(
                        builder.options.gracePeriod(),
                        Mono.empty(),
                        builder.time.uncontrolled().scheduler());
        cluster.logStepsAt(builder.stepLevel);
        if (builder.meters != null) {
            ClusterMeters.register(cluster::status, builder.meters);
        }
        this.clock = DatabaseClock.of(builder.time, Mono.defer(store::whenReady).flatMap(ClusterStore::now));
        this.scheduler = new ApplicationJobs(store, app, clock.start())
                .scheduler(
                        new ActorStore(registry, builder.defaultActorStore),
                        cluster,
                        settings,
                        builder.options.gracePeriod(),
                        clock.time());
    }

    static ComponentHandle<ClusterStore> store(ClusterSettings settings, ComponentRegistry registry) {
        return Objects.requireNonNull(
                registry.find(ClusterStore.class, settings.store().name()));
    }

    @Override
    public Placement placement() {
        return cluster.placement();
    }

    @Override
    public JobScheduler scheduler() {
        return scheduler;
    }

    @Override
    public TimeSource sharedTime(TimeSource local) {
        return clock.time();
    }

    @Override
    public Cluster cluster() {
        return cluster;
    }

    @Override
    public NameResolver nameResolver(@Nullable ComponentHandle<NameResolver> configured) {
        if (configured == null) {
            return cluster.nameResolver();
        }
        cluster.useOtherNameResolver();
        return Topology.super.nameResolver(configured);
    }

    /** With the application's own keys, a member may have no identity. */
    @Override
    public AccessControl accessControl(AccessControl configured) {
        return configured.requiringIdentity();
    }

    @Override
    public boolean deferNetwork() {
        cluster.deferKeys();
        return true;
    }

    @Override
    public Mono<Void> loadKeys() {
        return cluster.loadKeys();
    }

    @Override
    public Mono<Void> openPortWhenNeeded(Mono<Void> opening, boolean isInvocable) {
        return cluster.openPortWhenNeeded(opening, isInvocable);
    }

    @Override
    public Mono<Void> join() {
        // After the join, so that a move which begins later finds this member.
        Mono<Void> noMove =
                Mono.defer(store::whenReady).flatMap(ready -> new MoveRecordStore(ready, app).requireNoMove());
        return cluster.join().then(noMove).then(clock.start());
    }

    @Override
    public Mono<Void> register(PeerAddress address) {
        return cluster.nameResolver().register(app, address);
    }

    @Override
    public Mono<Void> unregister() {
        return cluster.nameResolver().unregister().then(callsDrained);
    }

    @Override
    public Mono<Void> leave() {
        return cluster.leave().doFirst(clock::stop);
    }

    @Override
    public OutgoingActorCalls actorCalls(
            OutgoingActorCalls network, Supplier<IncomingActorCalls> local, ActorCallEncoding encoding) {
        return cluster.actorCalls(network, local, encoding);
    }

    @Override
    public boolean expectsPort() {
        return expectsPort;
    }

    @Override
    public @Nullable PeerAddress addressWithoutPort() {
        return cluster.addressWithoutPort();
    }

    @Override
    public boolean isClient() {
        return isClient;
    }

    @Override
    public void shareRoutingRules(RuleDirectory.User subscriptions) {
        subscriptions.use(cluster.ruleDirectory());
    }

    @Override
    public void shareContracts(Contracts contracts) {
        contracts.use(cluster.contracts());
    }

    @Override
    public ClusterStatus clusterStatus() {
        return cluster.status();
    }
}
