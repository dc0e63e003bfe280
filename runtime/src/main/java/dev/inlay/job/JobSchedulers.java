package dev.inlay.job;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.AppIdentity;
import dev.inlay.health.Readiness;
import dev.inlay.job.internal.move.SchedulerMoves;
import dev.inlay.job.local.LocalJobScheduler;
import dev.inlay.job.remote.RemoteJobScheduler;
import dev.inlay.peer.ServiceAddresses;
import dev.inlay.peer.ServiceConnector;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;
import dev.inlay.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the scheduler of a runtime. */
@InternalApi
public final class JobSchedulers {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.runtime.scheduler.watchhosts");

    /** The name of the scheduler in its certificate. */
    private static final String SERVICE = "dapr-scheduler";

    private JobSchedulers() {}

    /**
     * Creates the scheduler without connecting to anything.
     *
     * @param service who keeps the jobs
     * @param store where this process keeps them, if it does
     * @param connector connects to the schedulers of the control plane
     * @param readiness gets a part for the first connection to them
     */
    public static JobScheduler create(
            ServiceAddresses service,
            AppIdentity app,
            ActorStore store,
            ServiceConnector connector,
            Readiness readiness,
            TimeSource time) {
        return switch (service.mode()) {
            case NONE -> {
                LOG.warn("No scheduler host addresses provided. Scheduler disabled");
                yield NoJobScheduler.INSTANCE;
            }
            case LOCAL -> LocalJobScheduler.of(store, app, time);
            case REMOTE ->
                new RemoteJobScheduler(
                        app, service.addresses(), address -> connector.connect(address, SERVICE), readiness, time);
        };
    }

    /**
     * A scheduler that first takes over the jobs that the application has in another one.
     *
     * @param scheduler as {@link #create} has returned it for this service
     * @param file the database of the service, if that is the scheduler of {@code inlay run}
     */
    public static JobScheduler moving(
            JobScheduler scheduler,
            ServiceAddresses service,
            @Nullable String file,
            AppIdentity app,
            ActorStore store,
            TimeSource time) {
        return SchedulerMoves.to(scheduler, service, file, null, app, store, time);
    }

    /** No scheduler: calls fail, and nothing is triggered. */
    public static JobScheduler none() {
        return NoJobScheduler.INSTANCE;
    }
}
