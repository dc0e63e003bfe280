package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Lets a scheduler first take over the jobs that the application has in another one. */
public final class SchedulerMoves {

    private SchedulerMoves() {}

    /**
     * For this process or a service.
     *
     * @param file the database of the service, if that is the scheduler of {@code inlay run}
     * @param former null unless the application leaves a cluster
     */
    public static JobScheduler to(
            JobScheduler scheduler,
            ServiceAddresses service,
            @Nullable String file,
            @Nullable FormerCluster former,
            AppIdentity app,
            ActorStore store,
            TimeSource time) {
        if (service.mode() == ServiceAddresses.Mode.NONE) {
            return scheduler;
        }
        SchedulerLocation location = service.mode() == ServiceAddresses.Mode.LOCAL
                ? null
                : new SchedulerLocation(String.join(",", service.addresses()), file);
        return to(scheduler, location, former, app, store, time);
    }

    /** @param location null for this process */
    public static JobScheduler to(
            JobScheduler scheduler,
            @Nullable SchedulerLocation location,
            @Nullable FormerCluster former,
            AppIdentity app,
            ActorStore store,
            TimeSource time) {
        JobMover mover = new JobMover(
                app,
                store,
                scheduler,
                location,
                new StoredJobs(store, app),
                path -> new SchedulerFile(Path.of(path), app),
                former,
                time);
        return new ApplicationScheduler(scheduler, mover, time);
    }

    /** Tells the state store of a cluster what the former store knew about jobs in other schedulers, unless it has a record of its own. */
    public static Mono<Void> copyRecord(ActorStore former, ActorStore store, AppIdentity app) {
        return new JobRecordStore(former, app)
                .read()
                .map(record -> record.without(user -> true))
                .flatMap(copy -> new JobRecordStore(store, app).update(own -> own.equals(JobRecord.EMPTY) ? copy : own))
                .then();
    }

    /**
     * Records that the jobs of a former cluster have been copied.
     *
     * @param type that of its store, such as {@code cluster.redis}
     */
    public static Mono<Void> forgetCluster(String type, ActorStore store, AppIdentity app) {
        SchedulerLocation former = SchedulerLocation.ofCluster(type.substring(type.indexOf('.') + 1));
        return new JobRecordStore(store, app)
                .update(record -> former.equals(record.scheduler()) ? record.withScheduler(null) : record)
                .then();
    }
}
