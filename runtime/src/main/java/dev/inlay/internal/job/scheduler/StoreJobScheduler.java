package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.control.ApplicationStore;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.JobInventory;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A {@link JobScheduler} that triggers the jobs of a {@link JobStore} in this process. Its {@link EmbeddedTriggers} start when it
 * schedules a job or finds one, so an application without jobs does not pay for them. Thread-safe.
 */
public abstract class StoreJobScheduler implements JobScheduler, MethodOffer.Receiver, JobInventory {

    /** For the results of triggers that have used up the grace period. */
    private static final Duration MIN_STOP_TIMEOUT = Duration.ofSeconds(2);

    private static final int PARALLEL_DELETES = 16;

    protected final AppIdentity app;
    protected final TimeSource time;
    private final Duration gracePeriod;
    private final JobHandlers handlers = new JobHandlers();
    private final Disposable.Swap search = Disposables.swap();
    private @Nullable EmbeddedTriggers triggers;
    private @Nullable Long stoppedAt;
    private List<MethodOffer> methods = List.of();
    private boolean isClosed;

    /** @param gracePeriod how long triggers may go on when the instance stops */
    protected StoreJobScheduler(AppIdentity app, Duration gracePeriod, TimeSource time) {
        this.app = app;
        this.gracePeriod = gracePeriod;
        this.time = time;
    }

    /** Calls the store when it is ready. The result must not arrive on a thread of the store or of another caller. */
    protected abstract <T> Mono<T> withStore(Function<JobStore, Mono<T>> call);

    /** Emits the store as soon as it has a job or a failed trigger. Never fails. */
    protected abstract Mono<JobStore> awaitJobs();

    /** Is called once. */
    protected abstract EmbeddedTriggers createTriggers(JobStore jobs, JobHandlers accepted);

    /** The key of a job in the store. */
    protected abstract String key(JobKey key);

    /** What the keys of a target's jobs start with. An actor without id stands for all actors of its type. */
    protected abstract String prefix(JobTarget target);

    /** @throws IllegalArgumentException if the store cannot keep the job */
    protected ScheduleJobRequest request(JobSpec job, boolean overwrite) {
        return ScheduleJobRequest.newBuilder()
                .setName(job.key().name())
                .setJob(JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder()))
                .setMetadata(JobKeys.metadata(app, job.key().target()))
                .setOverwrite(overwrite)
                .build();
    }

    /** Fails only with {@link JobSchedulerException}. */
    protected final <T> Mono<T> call(Function<JobStore, Mono<T>> call) {
        return withStore(call)
                .onErrorMap(error -> !(error instanceof JobSchedulerException), StoreJobScheduler::failure);
    }

    protected static JobSchedulerException failure(Throwable error) {
        Reason reason = error instanceof StoreException ? Reason.UNAVAILABLE : Reason.FAILED;
        return new JobSchedulerException(
                error instanceof IllegalArgumentException ? Reason.INVALID : reason, ErrorMessages.of(error), error);
    }

    private synchronized EmbeddedTriggers triggers(JobStore jobs) {
        EmbeddedTriggers current = triggers;
        if (current == null) {
            current = createTriggers(jobs, handlers);
            triggers = current;
            search.dispose();
            if (!isClosed) {
                current.accept(targets(), appTarget(), methods);
                current.start();
            }
        }
        return current;
    }

    /** Jobs that are due at that time were added to a queue of the store, but not by {@link #schedule}. */
    protected final void wake(JobStore jobs, String queue, Instant due) {
        TriggerLoop loop = triggers(jobs).loop();
        if (queue.equals(QueueNames.SCHEDULED)) {
            loop.wakeAt(due);
        } else {
            loop.wakeFor(QueueNames.targetOf(queue));
        }
    }

    private QueueTarget.Application appTarget() {
        return new QueueTarget.Application(app.namespaceOrDefault(), app.appId());
    }

    @Override
    public synchronized void offer(List<MethodOffer> offered) {
        methods = offered;
        if (triggers != null && !isClosed) {
            handlersChanged();
        }
    }

    protected final synchronized Mono<Void> reloadPauses() {
        return triggers == null ? Mono.empty() : triggers.loop().reloadPauses();
    }

    @Override
    public <T> @Nullable T extension(Class<T> type) {
        return type == JobControl.class ? type.cast((JobControl) this::control) : JobScheduler.super.extension(type);
    }

    private <Q, A> Mono<A> control(ControlCall<Q, A> operation, Q request) {
        return call(jobs -> operation.execute(
                new ApplicationStore(
                        jobs,
                        appTarget(),
                        name -> key(new JobKey(JobTarget.APPLICATION, name)),
                        Mono.defer(this::reloadPauses),
                        this::jobsChanged,
                        time),
                request));
    }

    private Set<QueueTarget> targets() {
        Set<QueueTarget> targets = new HashSet<>();
        if (handlers.acceptsJobs()) {
            targets.add(appTarget());
        }
        handlers.actorTypes().forEach(type -> targets.add(new QueueTarget.ActorType(app.namespaceOrDefault(), type)));
        return targets;
    }

    private void handlersChanged() {
        if (triggers != null) {
            triggers.accept(targets(), appTarget(), methods);
        } else {
            searchForJobs();
        }
    }

    /** Begins again at each call, so that an instance that starts does not wait for the next poll. */
    private void searchForJobs() {
        boolean hasHandlers = handlers.acceptsJobs() || !handlers.actorTypes().isEmpty();
        search.update(hasHandlers && !isClosed ? awaitJobs().subscribe(this::triggers) : Disposables.disposed());
    }

    /** Jobs may be due that were not created by {@link #schedule}. */
    protected final synchronized void jobsChanged() {
        if (triggers != null) {
            triggers.loop().wakeAt(time.now());
        } else {
            searchForJobs();
        }
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return Mono.fromSupplier(() -> request(job, overwrite))
                .onErrorMap(StoreJobScheduler::failure)
                .flatMap(request -> call(jobs -> triggers(jobs).create(key(job.key()), request)))
                .filter(Boolean::booleanValue)
                .switchIfEmpty(Mono.error(() -> new JobSchedulerException(
                        Reason.EXISTS, "job already exists: " + job.key().name(), null)))
                .then();
    }

    @Override
    public Mono<JobSpec> get(JobKey key) {
        return call(jobs -> jobs.get(key(key))).map(found -> JobMessages.read(key, found.getJob()));
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return call(jobs -> jobs.delete(key(key)));
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        return call(jobs -> jobs.list(prefix(target)))
                .flatMapIterable(found -> found)
                .map(job -> JobMessages.read(JobKeys.jobKey(job.getName(), job.getMetadata()), job.getJob()));
    }

    @Override
    public Mono<List<String>> names(JobTarget target, String namePrefix, String after, int limit) {
        return call(jobs -> jobs.scan(prefix(target) + after, limit))
                .map(found -> found.stream()
                        .filter(job -> job.key().startsWith(prefix(target) + namePrefix))
                        .map(Trigger::name)
                        .toList());
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        if (!namePrefix.isEmpty()
                && target instanceof JobTarget.Actor actor
                && actor.id().isEmpty()) {
            // In the keys, the id comes before the name.
            return list(target)
                    .map(JobSpec::key)
                    .filter(key -> key.name().startsWith(namePrefix))
                    .flatMap(this::delete, PARALLEL_DELETES)
                    .then();
        }
        return call(jobs -> jobs.deleteAll(prefix(target) + namePrefix));
    }

    @Override
    public void onFailedTrigger(Consumer<JobKey> listener) {
        handlers.onFailedTrigger(listener);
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
                return call(jobs ->
                        jobs.failedTriggers().retry(prefix, id, time.now()).doOnTerminate(() -> jobsChanged()));
            }

            @Override
            public Mono<Integer> discard(@Nullable String id) {
                return call(jobs -> jobs.failedTriggers().discard(prefix, id, time.now()));
            }
        };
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
        return Mono.defer(this::stop).onErrorComplete();
    }

    /** The grace period has begun with {@link #stopJobs}. Reminders that run on other instances get the rest of it. */
    private synchronized Mono<Void> stop() {
        EmbeddedTriggers current = triggers;
        boolean wasClosed = isClosed;
        isClosed = true;
        search.dispose();
        if (current == null || wasClosed) {
            return Mono.empty();
        }
        current.accept(Set.of(), appTarget(), List.of());
        Duration rest = stoppedAt == null ? gracePeriod : gracePeriod.minus(time.since(stoppedAt));
        return Handoff.fromIo(
                current.stop(rest.compareTo(MIN_STOP_TIMEOUT) > 0 ? rest : MIN_STOP_TIMEOUT), time.detachedScheduler());
    }
}
