package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.job.scheduler.ClusterJobs;
import dev.inlay.internal.job.scheduler.FormerCluster;
import dev.inlay.internal.job.scheduler.SchedulerLocation;
import dev.inlay.internal.job.scheduler.SchedulerMoves;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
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
        this(store, app, Mono.empty());
    }

    /** @param preparation precedes each use of the jobs, once the store is ready */
    public ApplicationJobs(ComponentHandle<ClusterStore> store, AppIdentity app, Mono<Void> preparation) {
        String type = store.context().type();
        this.store = store;
        this.app = app;
        this.location = SchedulerLocation.ofCluster(type.substring(type.indexOf('.') + 1));
        this.jobs =
                Mono.defer(store::whenReady).flatMap(preparation::thenReturn).map(this::open);
    }

    private synchronized JobStore open(ClusterStore ready) {
        if (opened == null) {
            opened = ready.jobs(app.namespaceOrDefault(), app.appId());
        }
        return opened;
    }

    /** The scheduler of a member. */
    public JobScheduler scheduler(
            ActorStore state, Cluster cluster, ClusterSettings settings, Duration gracePeriod, TimeSource time) {
        ClusterJobScheduler scheduler = withoutTakeover(settings.lease(), gracePeriod, time);
        if (settings.isClient()) {
            scheduler.leaveTriggersToOthers();
        }
        scheduler.logRegistrationAt(cluster.stepLevel());
        cluster.onWithheld(scheduler::exclude);
        cluster.onRejoin(scheduler::recoverClaims);
        return SchedulerMoves.to(scheduler, location, null, app, state, time);
    }

    ClusterJobScheduler withoutTakeover(Duration lease, Duration gracePeriod, TimeSource time) {
        return new ClusterJobScheduler(jobs, app, lease, gracePeriod, time);
    }

    /** For an instance that is no member. */
    public FormerCluster asSource() {
        return asSource(members().map(found -> !found.isEmpty()));
    }

    FormerCluster asSource(Mono<Boolean> isInUse) {
        return new FormerCluster(location, new ClusterJobs(jobs), isInUse);
    }

    /** The members that trigger these jobs. */
    Mono<List<MemberDescription>> members() {
        // The last member may have been killed, and then nobody is left to evict it.
        return Mono.defer(store::whenReady)
                .flatMap(ready -> listed(ready)
                        .flatMap(found -> found.isEmpty()
                                ? Mono.just(found)
                                : ready.evictExpired().then(listed(ready))));
    }

    /** The same without evicting any. */
    Mono<List<MemberDescription>> listed() {
        return Mono.defer(store::whenReady).flatMap(this::listed);
    }

    private Mono<List<MemberDescription>> listed(ClusterStore ready) {
        AppIdentity own = new AppIdentity(app.appId(), app.namespaceOrDefault());
        return Mono.defer(ready::list)
                .map(list -> list.rows().stream()
                        .map(row -> MemberDescription.parse(row.description()))
                        .filter(member -> member.app().equals(own) && !member.isClient())
                        .toList());
    }
}
