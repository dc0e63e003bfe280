package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.job.scheduler.FormerCluster;
import dev.inlay.internal.job.trigger.DatabaseClock;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * An instance that is to run alone, but finds members of its application at its start. It would activate their actors a second time, and
 * keep jobs where they do not look. So it is <em>attached</em> to the cluster: it uses their actors and their scheduler
 * until the last of them has gone. Thread-safe.
 */
public final class NonMember {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private static final Duration START_POLL = Duration.ofMillis(250);
    private static final int MAX_START_POLLS = 120;

    private final Cluster cluster;
    private final DatabaseClock clock;
    private final ApplicationJobs jobs;
    private final ClusterJobScheduler shared;
    private final TimeSource time;
    private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.UNDECIDED);
    private final Mono<Void> decided = Mono.defer(this::decideOnce).cache();
    private final Mono<Void> left = Mono.defer(this::leaveOnce).cache();

    private volatile Set<String> typesOfMembers = Set.of();

    private enum Phase {
        UNDECIDED,
        ATTACHED,
        ALONE
    }

    /** Connects to nothing yet. */
    public NonMember(
            ClusterSettings settings,
            AppIdentity app,
            ComponentHandle<ClusterStore> store,
            Duration gracePeriod,
            TimeSource time) {
        this.cluster = new Cluster(
                new ClusterSettings(settings.store(), settings.lease(), settings.keys(), true, settings.calls()),
                app,
                store,
                time);
        this.clock = DatabaseClock.of(time, Mono.defer(store::whenReady).flatMap(ClusterStore::now));
        this.jobs = new ApplicationJobs(store, app, clock.start());
        this.shared = jobs.withoutTakeover(settings.lease(), gracePeriod, clock.time());
        this.time = time;
    }

    /** That of the database while it is attached, and otherwise that of the instance's own scheduler. */
    public TimeSource time() {
        return clock.time().equals(time) ? time : time.withClock(() -> (isAttached() ? clock.time() : time).now());
    }

    public Cluster cluster() {
        return cluster;
    }

    /** @param alone that of an instance without a cluster */
    public Placement placement(Placement alone) {
        return new NonMemberPlacement(this, alone, cluster.placement());
    }

    /** @param alone that of an instance without a cluster, which takes over the jobs of {@link #asSource} */
    public JobScheduler scheduler(JobScheduler alone) {
        return new NonMemberScheduler(this, alone, shared);
    }

    /** The instance detaches before the jobs move, so that no new one stays behind. */
    public FormerCluster asSource() {
        // After an outage of the database all leases have expired. While attached, its membership waits before it
        // evicts.
        return jobs.asSource(decide().then(Mono.defer(() -> isAttached() ? jobs.listed() : jobs.members()))
                .flatMap(members -> members.isEmpty() ? left.thenReturn(false) : Mono.just(true)));
    }

    /** Looks for members, once. Never fails. */
    public Mono<Void> decide() {
        return Mono.defer(() -> isDecided() ? Mono.empty() : Handoff.fromCaller(decided, time.detachedScheduler()));
    }

    private Mono<Void> decideOnce() {
        return jobs.members()
                // A member names its actor types only when it has started.
                .expand(members -> members.isEmpty() || members.stream().anyMatch(MemberDescription::isServing)
                        ? Mono.empty()
                        : Mono.delay(START_POLL, time.uncontrolled().scheduler())
                                .then(jobs.members()))
                .take(MAX_START_POLLS)
                .last()
                .filter(members -> !members.isEmpty())
                .flatMap(members -> cluster.join().then(clock.start()).doOnSuccess(joined -> attach(members)))
                .doOnError(error -> LOG.warn(
                        "This instance runs alone, although its application may have members in the cluster: {}",
                        ErrorMessages.of(error)))
                .onErrorComplete()
                .doOnSuccess(done -> phase.compareAndSet(Phase.UNDECIDED, Phase.ALONE));
    }

    private void attach(List<MemberDescription> members) {
        typesOfMembers = members.stream().flatMap(MemberDescription::allTypes).collect(Collectors.toSet());
        if (phase.compareAndSet(Phase.UNDECIDED, Phase.ATTACHED)) {
            LOG.warn(
                    "inlay.cluster.member is false, but the application has members in the cluster. Until the last of them has stopped, this instance"
                            + " uses their actors, workflows and jobs; then it takes these over (cure for a command or a web tier: set inlay.cluster.role=client instead)");
        }
    }

    boolean isDecided() {
        return phase.get() != Phase.UNDECIDED;
    }

    public boolean isAttached() {
        return phase.get() == Phase.ATTACHED;
    }

    /** Whether the members host an actor type. One that they lack stays in this instance. */
    boolean isRemote(String type) {
        return isAttached() && typesOfMembers.contains(type);
    }

    /** Detaches from the cluster. Must be called while the store is open. Never fails. */
    public Mono<Void> leave() {
        return left;
    }

    /** Leaving changes the placement of the cluster, which wakes the calls that wait for a host. */
    private Mono<Void> leaveOnce() {
        phase.set(Phase.ALONE);
        clock.stop();
        return Mono.when(cluster.leave(), shared.close());
    }
}
