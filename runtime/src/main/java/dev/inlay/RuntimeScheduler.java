package dev.inlay;

import dev.inlay.cluster.ClusterSettings;
import dev.inlay.cluster.internal.ApplicationJobs;
import dev.inlay.cluster.internal.ClusterStore;
import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.job.JobSchedulers;
import dev.inlay.job.internal.move.FormerCluster;
import dev.inlay.job.internal.move.SchedulerMoves;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;
import java.util.Objects;

/** Chooses who keeps the jobs and reminders of a runtime. */
final class RuntimeScheduler {

    private RuntimeScheduler() {}

    static JobScheduler create(InlayRuntimes.Builder builder, ComponentRegistry registry, ServiceConnector connector) {
        AppIdentity app = builder.options.app();
        ActorStore store = new ActorStore(registry, builder.defaultActorStore);
        ClusterSettings cluster = builder.cluster;
        FormerCluster former = null;
        if (cluster != null) {
            ApplicationJobs jobs = new ApplicationJobs(
                    Objects.requireNonNull(
                            registry.find(ClusterStore.class, cluster.store().name())),
                    app);
            if (builder.isClusterMember()) {
                return jobs.scheduler(store, cluster.lease(), builder.options.gracePeriod(), builder.time);
            }
            former = jobs.asSource();
        }
        JobScheduler own =
                JobSchedulers.create(builder.scheduler, app, store, connector, builder.readiness, builder.time);
        return SchedulerMoves.to(own, builder.scheduler, builder.schedulerFile, former, app, store, builder.time);
    }
}
