package dev.inlay.internal.boot;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.cluster.ApplicationJobs;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.job.scheduler.FormerCluster;
import dev.inlay.internal.job.scheduler.LeasedJobScheduler;
import dev.inlay.internal.job.scheduler.LocalJobScheduler;
import dev.inlay.internal.job.scheduler.SchedulerMoves;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.state.StoreLease;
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
