package dev.inlay;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentRegistry;
import dev.inlay.job.JobSchedulers;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;

/** Chooses who keeps the jobs and reminders of a runtime. */
final class RuntimeScheduler {

    private RuntimeScheduler() {}

    static JobScheduler create(InlayRuntimes.Builder builder, ComponentRegistry registry, ServiceConnector connector) {
        AppIdentity app = builder.options.app();
        ActorStore store = new ActorStore(registry, builder.defaultActorStore);
        JobScheduler own =
                JobSchedulers.create(builder.scheduler, app, store, connector, builder.readiness, builder.time);
        return JobSchedulers.moving(own, builder.scheduler, builder.schedulerFile, app, store, builder.time);
    }
}
