package dev.inlay;

import dev.inlay.cluster.ClusterSettings;
import dev.inlay.cluster.internal.ApplicationJobs;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.job.internal.move.FormerCluster;
import dev.inlay.job.internal.move.SchedulerMoves;
import dev.inlay.job.local.LeasedJobScheduler;
import dev.inlay.job.local.LocalJobScheduler;
import dev.inlay.peer.ServiceAddresses;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;
import dev.inlay.state.internal.StoreLease;
import org.jspecify.annotations.Nullable;

/** Creates the scheduler of an instance that is no member of a cluster. */
final class RuntimeScheduler {

    private RuntimeScheduler() {}

    /** Null unless this process keeps the jobs, in a store that another instance may use. */
    static @Nullable StoreLease lease(RuntimeBuilder builder, ComponentRegistry registry) {
        return builder.probesForSecondInstance && builder.scheduler.mode() == ServiceAddresses.Mode.LOCAL
                ? new StoreLease(
                        builder.options.app(), new ActorStore(registry, builder.defaultActorStore), builder.time)
                : null;
    }

    /** The scheduler in this process. */
    static JobScheduler local(RuntimeBuilder builder, ComponentRegistry registry, @Nullable StoreLease lease) {
        ActorStore store = new ActorStore(registry, builder.defaultActorStore);
        if (lease != null) {
            return new LeasedJobScheduler(lease, store, builder.options.app(), builder.time);
        }
        return LocalJobScheduler.of(store, builder.options.app(), builder.time);
    }

    /** Lets the scheduler first take over the jobs that an earlier topology has left. */
    static JobScheduler withTakeover(JobScheduler own, RuntimeBuilder builder, ComponentRegistry registry) {
        AppIdentity app = builder.options.app();
        ClusterSettings cluster = builder.cluster;
        FormerCluster former =
                cluster == null ? null : new ApplicationJobs(ClusterTopology.store(cluster, registry), app).asSource();
        return withTakeover(own, builder, registry, former);
    }

    /** @param former null unless the application leaves a cluster */
    static JobScheduler withTakeover(
            JobScheduler own, RuntimeBuilder builder, ComponentRegistry registry, @Nullable FormerCluster former) {
        AppIdentity app = builder.options.app();
        ActorStore store = new ActorStore(registry, builder.defaultActorStore);
        return SchedulerMoves.to(own, builder.scheduler, builder.schedulerFile, former, app, store, builder.time);
    }
}
