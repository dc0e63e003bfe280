package dev.inlay.internal.job.scheduler;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.job.store.sql.SqlJobStore;
import dev.inlay.internal.job.store.sql.TaskInserts;
import dev.inlay.internal.job.trigger.JobCreation;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.sql.SQLDataException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The scheduler of each instance of an application, on the database of their cluster.
 *
 * <p>An instance becomes a replica when it schedules a job, or finds one. Until then it only looks for one, once in each lease. Thread-safe.
 */
public final class ClusterJobScheduler extends StoreJobScheduler implements TaskTable {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterJobScheduler.class);

    /** As for the scheduler of the control plane. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** The data of a job are in memory several times when they are stored or loaded. */
    private static final long MAX_DATA = Runtime.getRuntime().maxMemory() / 16;

    private final Mono<JobStore> store;
    private final Duration lease;
    private final JobTimes times = new JobTimes(ZoneId.systemDefault());

    /** Of the jobs that were listed, as long as a caller has them. */
    private final Map<JobSpec, Instant> nextTimes = Collections.synchronizedMap(new WeakHashMap<>());

    private volatile @Nullable ClusterReplica replica;
    private volatile @Nullable JobStore opened;
    private volatile boolean isClient;
    private volatile Level registrationLevel = Level.INFO;

    // Guarded by this.
    private Set<String> remindedTypes = Set.of();
    private Set<String> excludedTypes = Set.of();
    private @Nullable JobHandler reminders;
    private boolean hasTasks;

    /**
     * Connects to nothing yet.
     *
     * @param store returns the same for each subscription
     * @param lease how long the others wait for an instance that has become silent
     * @param gracePeriod how long triggers may go on when the instance stops
     */
    public ClusterJobScheduler(
            Mono<JobStore> store, AppIdentity app, Duration lease, Duration gracePeriod, TimeSource time) {
        super(app, gracePeriod, time);
        this.store = store.doOnNext(jobs -> opened = jobs);
        this.lease = lease;
    }

    /** Lets it store jobs without ever becoming a replica, so that it claims none. Must be called first. */
    public void leaveTriggersToOthers() {
        isClient = true;
    }

    /** Sets the level of the line that reports that this instance has become a replica. Must be called first. */
    public void logRegistrationAt(Level level) {
        registrationLevel = level;
    }

    /** A client gets no {@link #offer} that would tell whether it has tasks. */
    @Override
    public void start() {
        if (isClient) {
            prepareTaskInserts();
        }
    }

    /** Leaves the reminders of these actor types to other instances, because this one may not reach their hosts. */
    public synchronized void exclude(Set<String> actorTypes) {
        excludedTypes = actorTypes;
        if (reminders != null) {
            deliverReminders(remindedTypes, reminders);
        }
    }

    /** A restore can bring back claims of this instance whose triggers it has finished since. */
    public void recoverClaims() {
        ClusterReplica current = replica;
        if (current != null) {
            current.recoverClaims();
        }
    }

    @Override
    public synchronized void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        remindedTypes = actorTypes;
        reminders = handler;
        Set<String> accepted = new HashSet<>(actorTypes);
        accepted.removeAll(excludedTypes);
        super.deliverReminders(isClient ? Set.of() : accepted, handler);
    }

    @Override
    protected Mono<JobStore> awaitJobs() {
        return Flux.interval(Duration.ZERO, lease, time.uncontrolled().scheduler())
                .onBackpressureDrop()
                .concatMap(
                        tick -> store.filterWhen(jobs -> jobs.scan("", 1).map(found -> !found.isEmpty()))
                                .doOnError(error -> LOG.debug("Jobs cannot be read: {}", ErrorMessages.of(error)))
                                // Also for a job that cannot be read: the replica reports it, and triggers the others.
                                .onErrorResume(
                                        error -> error.getCause() instanceof SQLDataException
                                                || error.getCause() instanceof InvalidProtocolBufferException,
                                        error -> store)
                                .onErrorComplete(),
                        0)
                .next();
    }

    @Override
    protected EmbeddedTriggers createTriggers(JobStore jobs, JobHandlers accepted) {
        if (isClient) {
            return new ClientTriggers(jobs, accepted, time);
        }
        ClusterReplica created = new ClusterReplica(jobs, app, accepted, lease, time);
        created.logRegistrationAt(registrationLevel);
        replica = created;
        return created;
    }

    @Override
    protected <T> Mono<T> withStore(Function<JobStore, Mono<T>> call) {
        Mono<T> result = store.flatMap(call)
                // Without a name, the timeout searches all operators for one at each subscription.
                .name("job store")
                .timeout(TIMEOUT, time.uncontrolled().scheduler())
                .onErrorMap(TimeoutException.class, this::timedOut);
        return Handoff.fromIo(result, time.detachedScheduler());
    }

    private JobSchedulerException timedOut(TimeoutException error) {
        ClusterReplica current = replica;
        String problem = current == null ? "" : current.problem();
        return new JobSchedulerException(
                Reason.UNAVAILABLE,
                problem.isEmpty()
                        ? "the database of the cluster has not responded within " + Durations.format(TIMEOUT)
                        : problem,
                error);
    }

    @Override
    protected String key(JobKey key) {
        return JobKeys.key(key.name(), JobKeys.metadata(app, key.target()));
    }

    @Override
    protected String prefix(JobTarget target) {
        return JobKeys.prefix(JobKeys.metadata(app, target));
    }

    @Override
    protected ScheduleJobRequest request(JobSpec job, boolean overwrite) {
        if (job.data().value().length > MAX_DATA) {
            throw new IllegalArgumentException(
                    "the data of the job have " + job.data().value().length + " bytes (expected: at most " + MAX_DATA
                            + ", which is 1/16 of the heap)");
        }
        return JobCreation.withDefaults(super.request(job, overwrite));
    }

    @Override
    public @Nullable Instant nextTime(JobSpec job) {
        return nextTimes.get(job);
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        return super.list(target)
                .collectList()
                .delayUntil(found -> found.isEmpty() || !hasNextTimes(target)
                        ? Mono.empty()
                        : call(jobs -> Flux.fromIterable(startsOf(target))
                                .concatMap(start -> jobs.scan(start, found.size()))
                                .concatMapIterable(page -> page)
                                .collectList()
                                .doOnNext(due -> remember(found, due))))
                .flatMapIterable(found -> found);
    }

    /** They cost a query, which is left out for the lists that no person reads. */
    private static boolean hasNextTimes(JobTarget target) {
        return !(target instanceof JobTarget.Actor actor)
                || (!actor.id().isEmpty() && !InternalActorTypes.contains(actor.type()));
    }

    private List<String> startsOf(JobTarget target) {
        return target instanceof JobTarget.Actor
                ? List.of(prefix(target))
                : KeyRange.withoutTasks(prefix(target)).stream()
                        .map(KeyRange::from)
                        .toList();
    }

    private void remember(List<JobSpec> jobs, List<Trigger> triggers) {
        Map<String, Instant> due = new HashMap<>();
        triggers.forEach(trigger -> due.put(trigger.key(), trigger.progress().due()));
        for (JobSpec job : jobs) {
            Instant next = due.get(key(job.key()));
            // Otherwise the entry would end with an equal job of an earlier list.
            nextTimes.remove(job);
            if (next != null) {
                nextTimes.put(job, next);
            }
        }
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public Mono<Void> checkRights(TaskTable.Caller caller) {
        return caller.await(call(Mono::just)).ofType(SqlJobStore.class).flatMap(jobs -> jobs.checkRights(caller));
    }

    @Override
    public Mono<Runnable> insert(TaskTable.Caller caller, List<JobSpec> tasks) {
        return Mono.justOrEmpty(opened)
                .switchIfEmpty(Mono.defer(() -> caller.await(call(Mono::just))))
                .ofType(SqlJobStore.class)
                .flatMap(jobs -> jobs.taskInserts()
                        .insert(
                                caller,
                                tasks.stream().map(this::newTask).toList(),
                                (queue, due) -> wake(jobs, queue, due)))
                .onErrorMap(
                        error -> error instanceof StoreException || error instanceof IllegalArgumentException,
                        error -> failure(error));
    }

    @Override
    public synchronized void offer(List<MethodOffer> offered) {
        super.offer(offered);
        if (!hasTasks && offered.stream().anyMatch(MethodOffer::isDurable)) {
            hasTasks = true;
            prepareTaskInserts();
        }
    }

    @Override
    public boolean competesForJobs() {
        return true;
    }

    private void prepareTaskInserts() {
        store.ofType(SqlJobStore.class)
                .flatMap(jobs -> jobs.taskInserts().prepare())
                .onErrorComplete()
                .subscribe();
    }

    private TaskInserts.NewTask newTask(JobSpec task) {
        ScheduleJobRequest request = request(task, false);
        Trigger first = JobCreation.firstTrigger(key(task.key()), request, times, time);
        return new TaskInserts.NewTask(
                Objects.requireNonNull(first), request.getJob().getData());
    }
}
