package dev.inlay.cluster.internal;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentHandle;
import dev.inlay.job.internal.cluster.ClusterJobScheduler;
import dev.inlay.job.internal.cluster.ClusterJobs;
import dev.inlay.job.internal.move.FormerCluster;
import dev.inlay.job.internal.move.SchedulerLocation;
import dev.inlay.job.internal.move.SchedulerMoves;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.state.ActorStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The jobs of one application in the store of a cluster. Thread-safe. */
public final class ApplicationJobs {

    private final ComponentHandle<ClusterStore> store;
    private final AppIdentity app;
    private final SchedulerLocation location;
    private final Mono<JobStore> jobs;
    private @Nullable JobStore opened;

    /** Connects to nothing yet. */
    public ApplicationJobs(ComponentHandle<ClusterStore> store, AppIdentity app) {
        String type = store.context().type();
        this.store = store;
        this.app = app;
        this.location = SchedulerLocation.ofCluster(type.substring(type.indexOf('.') + 1));
        this.jobs = Mono.defer(store::whenReady).map(this::open);
    }

    private synchronized JobStore open(ClusterStore ready) {
        if (opened == null) {
            opened = ready.jobs(app.namespaceOrDefault(), app.appId());
        }
        return opened;
    }

    /** The scheduler of a member. */
    public JobScheduler scheduler(ActorStore state, Duration lease, Duration gracePeriod, TimeSource time) {
        return SchedulerMoves.to(
                new ClusterJobScheduler(jobs, app, lease, gracePeriod, time), location, null, app, state, time);
    }

    /** For an instance that is no member. */
    public FormerCluster asSource() {
        // The last member may have been killed, and then nobody is left to evict it.
        Mono<Boolean> isInUse = Mono.defer(store::whenReady).flatMap(ready -> hasMembers(ready)
                .flatMap(found -> found ? ready.evictExpired().then(hasMembers(ready)) : Mono.just(false)));
        return new FormerCluster(location, new ClusterJobs(jobs), isInUse);
    }

    private Mono<Boolean> hasMembers(ClusterStore ready) {
        return Mono.defer(ready::list).map(list -> list.rows().stream().anyMatch(this::isOwn));
    }

    private boolean isOwn(MemberStore.Row row) {
        return MemberDescription.parse(row.description())
                .app()
                .equals(new AppIdentity(app.appId(), app.namespaceOrDefault()));
    }
}
