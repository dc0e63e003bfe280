package dev.inlay.internal.boot;

import dev.inlay.internal.cluster.Cluster;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.cluster.NonMember;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.peer.ActorCallEncoding;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.time.TimeSource;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** An instance that runs alone in the database of a cluster, where its application may still have members; see {@link NonMember}. */
final class FormerMemberTopology implements Topology {

    private final NonMember nonMember;
    private final StandaloneTopology alone;
    private final Placement placement;
    private final JobScheduler scheduler;

    FormerMemberTopology(RuntimeBuilder builder, ClusterSettings settings, ComponentRegistry registry) {
        this.nonMember = new NonMember(
                settings,
                builder.options.app(),
                ClusterTopology.store(settings, registry),
                builder.options.gracePeriod(),
                builder.time);
        this.alone = StandaloneTopology.of(builder, registry, nonMember.asSource());
        this.placement = nonMember.placement(alone.placement());
        this.scheduler = nonMember.scheduler(alone.scheduler());
    }

    @Override
    public Placement placement() {
        return placement;
    }

    @Override
    public JobScheduler scheduler() {
        return scheduler;
    }

    @Override
    public Cluster cluster() {
        return nonMember.cluster();
    }

    @Override
    public OutgoingActorCalls actorCalls(
            OutgoingActorCalls network, Supplier<IncomingActorCalls> local, ActorCallEncoding encoding) {
        return nonMember.cluster().actorCalls(network, local, encoding);
    }

    @Override
    public TimeSource sharedTime(TimeSource local) {
        return nonMember.time();
    }

    @Override
    public Mono<Void> join() {
        return nonMember.decide();
    }

    @Override
    public Mono<Void> leave() {
        return nonMember.leave();
    }

    @Override
    public @Nullable ClusterStatus clusterStatus() {
        return nonMember.isAttached() ? nonMember.cluster().status() : null;
    }

    @Override
    public @Nullable String secondInstanceWarning() {
        return alone.secondInstanceWarning();
    }
}
