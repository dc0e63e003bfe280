package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.job.store.JobExport;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.local.JobStorage;
import dev.inlay.internal.job.store.local.LocalDocuments;
import dev.inlay.internal.job.store.local.LocalJobExport;
import dev.inlay.internal.job.store.local.LocalJobKeys;
import dev.inlay.internal.job.store.local.LocalJobStore;
import dev.inlay.internal.job.store.local.LocalLimits;
import dev.inlay.internal.job.store.local.StateDocuments;
import dev.inlay.internal.job.store.local.StateJobStorage;
import dev.inlay.internal.job.store.local.StoredJob;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** The scheduler of an application with one instance, which keeps its jobs in a state store. Thread-safe. */
public final class LocalJobScheduler extends StoreJobScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(LocalJobScheduler.class);

    private final LocalJobStore store;
    private final ZoneId zone;
    private final LocalLimits limits;
    private final JobStorage storage;
    private final StateDocuments failed;
    private final StateDocuments documents;

    /** Repeated by the next caller if it fails. */
    private final Mono<JobStore> opened;

    /** Creates a scheduler without reading its jobs. */
    public static LocalJobScheduler of(ActorStore store, AppIdentity app, TimeSource time) {
        return of(store, Mono.empty(), app, time);
    }

    /** @param beforeWrite fails if this instance must not change the store */
    static LocalJobScheduler of(ActorStore store, Mono<Void> beforeWrite, AppIdentity app, TimeSource time) {
        return of(store, beforeWrite, app, time, ZoneId.systemDefault(), heapLimits());
    }

    /** @param zone the time zone of cron expressions that do not name one */
    public static LocalJobScheduler of(
            ActorStore store, AppIdentity app, TimeSource time, ZoneId zone, LocalLimits limits) {
        return of(store, Mono.empty(), app, time, zone, limits);
    }

    private static LocalJobScheduler of(
            ActorStore store,
            Mono<Void> beforeWrite,
            AppIdentity app,
            TimeSource time,
            ZoneId zone,
            LocalLimits limits) {
        return new LocalJobScheduler(
                new StateJobStorage(store, app, beforeWrite),
                failed(store, app, beforeWrite),
                documents(store, app, beforeWrite),
                app,
                time,
                zone,
                limits);
    }

    /** A scheduler that has the documents of a store, and neither reads nor changes its jobs and failed triggers. */
    static LocalJobScheduler withoutJobs(ActorStore store, AppIdentity app, TimeSource time) {
        return new LocalJobScheduler(
                new StateJobStorage(new ActorStore(ComponentLookup.none(), null), app),
                StateDocuments.none(),
                documents(store, app, Mono.empty()),
                app,
                time,
                ZoneId.systemDefault(),
                heapLimits());
    }

    /** Whether a store has a job or a failed trigger. */
    static Mono<Boolean> hasJobs(ActorStore store, AppIdentity app) {
        return new LocalJobExport(
                        new StateJobStorage(store, app), failed(store, app, Mono.empty()), StateDocuments.none())
                .jobs()
                .hasElements();
    }

    private static StateDocuments failed(ActorStore store, AppIdentity app, Mono<Void> beforeWrite) {
        return new StateDocuments(store, app.appId() + "||dapr.internal.jobs-failed", beforeWrite);
    }

    private static StateDocuments documents(ActorStore store, AppIdentity app, Mono<Void> beforeWrite) {
        return new StateDocuments(store, app.appId() + "||dapr.internal.jobs-documents", beforeWrite);
    }

    private static LocalLimits heapLimits() {
        return LocalLimits.ofHeap(Runtime.getRuntime().maxMemory());
    }

    /** A scheduler that keeps its failed triggers and documents in memory only. */
    LocalJobScheduler(JobStorage storage, TimeSource time, ZoneId zone) {
        this(
                storage,
                StateDocuments.none(),
                StateDocuments.none(),
                new AppIdentity("local", ""),
                time,
                zone,
                heapLimits());
    }

    private LocalJobScheduler(
            JobStorage storage,
            StateDocuments failed,
            StateDocuments documents,
            AppIdentity app,
            TimeSource time,
            ZoneId zone,
            LocalLimits limits) {
        // The runtime has waited for jobs and turns before it closes the scheduler.
        super(app, Duration.ZERO, time);
        this.store = new LocalJobStore(
                storage,
                failed,
                () -> new LocalDocuments(documents, limits.inProgress(), time),
                app,
                limits,
                time,
                this::jobsChanged);
        this.storage = storage;
        this.failed = failed;
        this.documents = documents;
        this.zone = zone;
        this.limits = limits;
        this.opened = Mono.defer(store::open).<JobStore>thenReturn(store).cacheInvalidateIf(done -> false);
    }

    @Override
    public <T> Mono<T> withStore(Function<JobStore, Mono<T>> call) {
        return handOff(opened)
                .onErrorMap(error -> StateDocuments.failure("read", error))
                // A change goes on if its caller does not wait, or the loop would never learn of it.
                .flatMap(jobs -> handOff(call.apply(jobs).cache()));
    }

    /** One read or write of the storage serves several callers, and may end on the thread of the first. */
    private <T> Mono<T> handOff(Mono<T> result) {
        return Handoff.fromCaller(result, time.detachedScheduler());
    }

    @Override
    protected Mono<JobStore> awaitJobs() {
        return opened.retryWhen(untilLoaded(time))
                .filterWhen(jobs -> jobs.scan("", 1).map(found -> !found.isEmpty()));
    }

    static Retry untilLoaded(TimeSource time) {
        return Retry.backoff(Long.MAX_VALUE, Duration.ofSeconds(1))
                .maxBackoff(Duration.ofMinutes(1))
                .scheduler(time.scheduler())
                .doBeforeRetry(retry -> loadingFailed(retry.totalRetries(), retry.failure()));
    }

    private static void loadingFailed(long retries, Throwable error) {
        if (retries == 0) {
            LOG.warn("Jobs and reminders cannot be loaded yet, trying again: {}", ErrorMessages.of(error));
        } else {
            LOG.debug("Jobs and reminders cannot be loaded yet: {}", ErrorMessages.of(error));
        }
    }

    @Override
    protected EmbeddedTriggers createTriggers(JobStore jobs, JobHandlers accepted) {
        return new EmbeddedTriggers(jobs, accepted, zone, limits.inProgress(), time);
    }

    @Override
    protected String key(JobKey key) {
        return LocalJobKeys.key(key);
    }

    @Override
    protected String prefix(JobTarget target) {
        return LocalJobKeys.prefix(target);
    }

    @Override
    public void checkStore() {
        storage.check();
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return Mono.fromRunnable(this::checkStore).then(super.schedule(job, overwrite));
    }

    @Override
    public @Nullable Instant nextTime(JobSpec job) {
        StoredJob stored = store.stored(key(job.key()));
        return stored == null ? null : stored.due();
    }

    @Override
    public <T> @Nullable T extension(Class<T> type) {
        return type == JobExport.class
                ? type.cast(new LocalJobExport(storage, failed, documents))
                : super.extension(type);
    }

    @Override
    public Mono<Void> reload() {
        return call(jobs -> store.open().then(Mono.defer(this::reloadPauses)).doOnTerminate(this::jobsChanged));
    }

    @Override
    public Mono<Void> close() {
        return super.close().doOnTerminate(store::close);
    }
}
