package dev.inlay.job.internal.cluster;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.app.JobMessages;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ErrorMessages;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.store.StoreException;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.scheduler.FailedTriggers;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobHandler;
import dev.inlay.scheduler.JobHandlers;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.scheduler.JobTarget;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import dev.inlay.time.internal.Handoff;
import java.sql.SQLDataException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The scheduler of the control plane in each instance of an application, on the database of their cluster.
 *
 * <p>An instance becomes a replica when it schedules a job, or finds one. Until then it only looks for one, once in each lease. Thread-safe.
 */
public final class ClusterJobScheduler implements JobScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterJobScheduler.class);

    /** As for the scheduler of the control plane. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** For the results of triggers that have used up the grace period. */
    private static final Duration MIN_PATIENCE = Duration.ofSeconds(2);

    /** The data of a job are in memory several times when they are stored or loaded. */
    private static final long MAX_DATA = Runtime.getRuntime().maxMemory() / 16;

    private static final int PARALLEL_DELETES = 16;

    private final Mono<JobStore> store;
    private final AppIdentity app;
    private final Duration lease;
    private final Duration gracePeriod;
    private final TimeSource time;
    private final JobHandlers handlers = new JobHandlers();
    private final Disposable.Swap search = Disposables.swap();

    /** Of the jobs that were listed, as long as a caller has them. */
    private final Map<Job, Instant> nextTimes = Collections.synchronizedMap(new WeakHashMap<>());

    private volatile @Nullable LocalReplica replica;
    private @Nullable Long stoppedAt;
    private boolean isClosed;

    /**
     * Connects to nothing yet.
     *
     * @param store returns the same for each subscription
     * @param lease how long the others wait for an instance that has become silent
     * @param gracePeriod how long triggers may go on when the instance stops
     */
    public ClusterJobScheduler(
            Mono<JobStore> store, AppIdentity app, Duration lease, Duration gracePeriod, TimeSource time) {
        this.store = store;
        this.app = app;
        this.lease = lease;
        this.gracePeriod = gracePeriod;
        this.time = time;
    }

    /** Also after a change of what is accepted, so that an instance that starts does not wait for a lease. */
    private void searchForJobs() {
        search.update(Flux.interval(Duration.ZERO, lease, time.uncontrolled().scheduler())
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
                .next()
                .map(this::replica)
                .onErrorComplete(JobSchedulerException.class)
                .subscribe());
    }

    private synchronized LocalReplica replica(JobStore jobs) {
        if (isClosed) {
            throw new JobSchedulerException(Reason.UNAVAILABLE, "the instance is shutting down", null);
        }
        LocalReplica current = replica;
        if (current == null) {
            current = new LocalReplica(jobs, app, handlers, lease, time);
            current.accept(targets());
            replica = current;
            search.dispose();
        }
        return current;
    }

    private Set<String> targets() {
        Set<String> targets = new HashSet<>();
        if (handlers.acceptsJobs()) {
            targets.add(JobKeys.appTarget(app.namespaceOrDefault(), app.appId()));
        }
        handlers.actorTypes().forEach(type -> targets.add(JobKeys.actorTarget(app.namespaceOrDefault(), type)));
        return targets;
    }

    private synchronized void handlersChanged() {
        LocalReplica current = replica;
        if (current != null) {
            current.accept(targets());
        } else if (targets().isEmpty()) {
            search.update(Disposables.disposed());
        } else {
            searchForJobs();
        }
    }

    private <T> Mono<T> call(Function<JobStore, Mono<T>> call) {
        Mono<T> result = store.flatMap(call)
                .timeout(TIMEOUT, time.uncontrolled().scheduler())
                .onErrorMap(error -> !(error instanceof JobSchedulerException), this::failure);
        // The caller's code must not run on a thread of the store.
        return Handoff.fromIo(result, time.detachedScheduler());
    }

    private JobSchedulerException failure(Throwable error) {
        if (error instanceof TimeoutException) {
            LocalReplica current = replica;
            String problem = current == null ? "" : current.problem();
            return new JobSchedulerException(
                    Reason.UNAVAILABLE,
                    problem.isEmpty()
                            ? "the database of the cluster has not responded within " + Durations.format(TIMEOUT)
                            : problem,
                    error);
        }
        Reason reason = error instanceof StoreException ? Reason.UNAVAILABLE : Reason.FAILED;
        return new JobSchedulerException(
                error instanceof IllegalArgumentException ? Reason.INVALID : reason, ErrorMessages.of(error), error);
    }

    private String key(JobKey key) {
        return JobKeys.key(key.name(), JobKeys.metadata(app, key.target()));
    }

    private String prefix(JobTarget target) {
        return JobKeys.prefix(JobKeys.metadata(app, target));
    }

    @Override
    public Mono<Void> schedule(Job job, boolean overwrite) {
        return Mono.fromSupplier(() -> request(job, overwrite))
                .onErrorMap(this::failure)
                .flatMap(request -> call(jobs -> replica(jobs).create(request)))
                .filter(Boolean::booleanValue)
                .switchIfEmpty(Mono.error(() -> new JobSchedulerException(
                        Reason.EXISTS, "job already exists: " + job.key().name(), null)))
                .then();
    }

    private ScheduleJobRequest request(Job job, boolean overwrite) {
        if (job.data().value().length > MAX_DATA) {
            throw new IllegalArgumentException(
                    "the data of the job have " + job.data().value().length + " bytes (expected: at most " + MAX_DATA
                            + ", which is 1/16 of the heap)");
        }
        return ScheduleJobRequest.newBuilder()
                .setName(job.key().name())
                .setJob(JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder()))
                .setMetadata(JobKeys.metadata(app, job.key().target()))
                .setOverwrite(overwrite)
                .build();
    }

    @Override
    public Mono<Job> get(JobKey key) {
        return call(jobs -> jobs.get(key(key))).map(found -> JobMessages.read(key, found.getJob()));
    }

    @Override
    public @Nullable Instant nextTime(Job job) {
        return nextTimes.get(job);
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return call(jobs -> jobs.delete(key(key)));
    }

    @Override
    public Flux<Job> list(JobTarget target) {
        return call(jobs -> jobs.list(prefix(target))
                        .map(found -> found.stream()
                                .map(job -> JobMessages.read(
                                        JobKeys.jobKey(job.getName(), job.getMetadata()), job.getJob()))
                                .toList())
                        .delayUntil(found -> target instanceof JobTarget.Actor || found.isEmpty()
                                ? Mono.empty()
                                : jobs.scan(prefix(target), found.size()).doOnNext(due -> remember(found, due))))
                .flatMapIterable(found -> found);
    }

    private void remember(List<Job> jobs, List<Trigger> triggers) {
        Map<String, Instant> due = new HashMap<>();
        triggers.forEach(trigger -> due.put(trigger.key(), trigger.progress().due()));
        for (Job job : jobs) {
            Instant next = due.get(key(job.key()));
            // Otherwise the entry would end with an equal job of an earlier list.
            nextTimes.remove(job);
            if (next != null) {
                nextTimes.put(job, next);
            }
        }
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        if (!namePrefix.isEmpty()
                && target instanceof JobTarget.Actor actor
                && actor.id().isEmpty()) {
            // In the keys, the id comes before the name.
            return list(target)
                    .map(Job::key)
                    .filter(key -> key.name().startsWith(namePrefix))
                    .flatMap(this::delete, PARALLEL_DELETES)
                    .then();
        }
        return call(jobs -> jobs.deleteAll(prefix(target) + namePrefix));
    }

    @Override
    public FailedTriggers failedTriggers() {
        String prefix = JobKeys.failedOf(app.namespaceOrDefault(), app.appId());
        return new FailedTriggers() {
            @Override
            public Mono<Page> list(int limit) {
                return call(jobs -> jobs.failedTriggers().list(prefix, limit, time.now()));
            }

            @Override
            public Mono<Integer> retry(@Nullable String id) {
                return call(jobs -> jobs.failedTriggers().retry(prefix, id, time.now()));
            }

            @Override
            public Mono<Integer> discard(@Nullable String id) {
                return call(jobs -> jobs.failedTriggers().discard(prefix, id, time.now()));
            }
        };
    }

    @Override
    public boolean isShared() {
        return true;
    }

    @Override
    public synchronized void startJobs(JobHandler handler) {
        stoppedAt = null;
        handlers.startJobs(handler);
        handlersChanged();
    }

    @Override
    public Mono<Void> stopJobs() {
        return Mono.defer(() -> {
            synchronized (this) {
                stoppedAt = time.nanoTime();
                Mono<Void> end = handlers.stopJobs();
                handlersChanged();
                return end;
            }
        });
    }

    @Override
    public synchronized void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        handlers.deliverReminders(actorTypes, handler);
        handlersChanged();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(this::stop);
    }

    /** The grace period has begun with {@link #stopJobs}. Reminders that run on other instances get the rest of it. */
    private synchronized Mono<Void> stop() {
        LocalReplica current = replica;
        boolean wasClosed = isClosed;
        isClosed = true;
        search.dispose();
        if (current == null || wasClosed) {
            return Mono.empty();
        }
        current.accept(Set.of());
        Duration rest = stoppedAt == null ? gracePeriod : gracePeriod.minus(time.since(stoppedAt));
        return Handoff.fromIo(
                current.stop(rest.compareTo(MIN_PATIENCE) > 0 ? rest : MIN_PATIENCE), time.detachedScheduler());
    }
}
