package dev.inlay;

import dev.inlay.cluster.ClusterSettings;
import dev.inlay.cluster.internal.ApplicationJobs;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.job.JobSchedulers;
import dev.inlay.job.internal.move.FormerCluster;
import dev.inlay.job.internal.move.SchedulerMoves;
import dev.inlay.job.local.LeasedJobScheduler;
import dev.inlay.peer.ServiceAddresses;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;
import dev.inlay.state.internal.StoreLease;
import org.jspecify.annotations.Nullable;

/** Creates the scheduler of an instance that is no member of a cluster. */
final class RuntimeScheduler {

    private RuntimeScheduler() {}

    /** Null unless this process keeps the jobs, in a store that another instance may use. */
    static @Nullable StoreLease lease(InlayRuntimes.Builder builder, ComponentRegistry registry) {
        return builder.probesForSecondInstance && builder.scheduler.mode() == ServiceAddresses.Mode.LOCAL
                ? new StoreLease(
                        builder.options.app(), new ActorStore(registry, builder.defaultActorStore), builder.time)
                : null;
    }

    /** The scheduler that the builder's addresses name. */
    static JobScheduler configured(
            InlayRuntimes.Builder builder,
            ComponentRegistry registry,
            ServiceConnector connector,
            @Nullable StoreLease lease) {
        ActorStore store = new ActorStore(registry, builder.defaultActorStore);
        if (lease != null) {
            return new LeasedJobScheduler(lease, store, builder.options.app(), builder.time);
        }
        return JobSchedulers.create(
                builder.scheduler, builder.options.app(), store, connector, builder.readiness, builder.time);
    }

    /** Lets the {@link #configured} scheduler first take over the jobs that an earlier topology has left. */
    static JobScheduler withTakeover(JobScheduler own, InlayRuntimes.Builder builder, ComponentRegistry registry) {
        AppIdentity app = builder.options.app();
        ClusterSettings cluster = builder.cluster;
        FormerCluster former =
                cluster == null ? null : new ApplicationJobs(ClusterTopology.store(cluster, registry), app).asSource();
        return withTakeover(own, builder, registry, former);
    }

    /** @param former null unless the application leaves a cluster */
    static JobScheduler withTakeover(
            JobScheduler own,
            InlayRuntimes.Builder builder,
            ComponentRegistry registry,
            @Nullable FormerCluster former) {
        AppIdentity app = builder.options.app();
        ActorStore store = new ActorStore(registry, builder.defaultActorStore);
        return SchedulerMoves.to(own, builder.scheduler, builder.schedulerFile, former, app, store, builder.time);
    }
}
