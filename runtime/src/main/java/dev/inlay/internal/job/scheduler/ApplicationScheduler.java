package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.model.TaskTable;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * The one layer between a runtime and the scheduler that keeps its jobs. It notices when that is first used, and takes over the jobs of the
 * previous one. Calls wait for the first attempt, so that a job that the application
 * schedules at its start finds its progress, and one that it deletes does not come back. Thread-safe.
 */
public final class ApplicationScheduler implements JobScheduler {

    private static final Logger LOG = LoggerFactory.getLogger(ApplicationScheduler.class);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    /** How long a call or the shutdown waits for the record. Neither fails without it. */
    private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(2);

    private final JobScheduler delegate;
    private final JobMover mover;
    private final TimeSource time;
    private final Sinks.Empty<Void> attempted = Sinks.empty();
    private final Disposable.Composite background = Disposables.composite();
    private final AtomicBoolean hasFailed = new AtomicBoolean();
    private final Mono<Void> recorded = Mono.defer(this::recordUse).cache();
    private volatile boolean isAttempted;
    private volatile boolean isRecorded;

    public ApplicationScheduler(JobScheduler delegate, JobMover mover, TimeSource time) {
        this.delegate = delegate;
        this.mover = mover;
        this.time = time;
    }

    /** For jobs that were stored without {@link #schedule}. A later scheduler takes them over only if their use is recorded. */
    private void noteUse() {
        afterMove().then(afterRecord()).subscribe();
    }

    @Override
    public <T> @Nullable T extension(Class<T> type) {
        T found = delegate.extension(type);
        if (type == TaskTable.class && found instanceof TaskTable table) {
            return type.cast(table.inserting(
                    (caller, tasks) -> table.insert(caller, tasks).doOnNext(_ -> noteUse())));
        }
        if (!(found instanceof JobControl control)) {
            return found;
        }
        return type.cast(new JobControl() {
            @Override
            public <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
                return afterMove().then(control.call(operation, request));
            }
        });
    }

    @Override
    public void start() {
        delegate.start();
        if (!mover.isEnabled()) {
            isRecorded = true;
            open();
            return;
        }
        background.add(Mono.defer(mover::move)
                .onErrorResume(this::failed)
                .doOnNext(isDone -> open())
                .filter(Boolean::booleanValue)
                .repeatWhenEmpty(attempts -> attempts.delayElements(RETRY_INTERVAL, time.scheduler()))
                .subscribe());
    }

    private Mono<Boolean> failed(Throwable error) {
        if (hasFailed.getAndSet(true)) {
            LOG.debug("Jobs of a previous scheduler cannot be moved yet: {}", ErrorMessages.of(error));
        } else {
            LOG.warn(
                    "Jobs of a previous scheduler, if there are any, cannot be moved yet, retrying: {}",
                    ErrorMessages.of(error));
        }
        return Mono.just(false);
    }

    private void open() {
        isAttempted = true;
        attempted.tryEmitEmpty();
    }

    private Mono<Void> recordUse() {
        Mono<Void> written = mover.recordUse()
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_INTERVAL).scheduler(time.scheduler()));
        Sinks.Empty<Void> done = Sinks.empty();
        background.add(written.subscribe(null, null, done::tryEmitEmpty));
        return done.asMono()
                .timeout(RECORD_TIMEOUT, Mono.empty(), time.scheduler())
                .doOnSuccess(any -> isRecorded = true);
    }

    private Mono<Void> afterMove() {
        return Mono.defer(() -> isAttempted || !mover.isEnabled()
                ? Mono.empty()
                : Handoff.fromCaller(attempted.asMono(), time.detachedScheduler()));
    }

    private Mono<Void> afterRecord() {
        return Mono.defer(() -> isRecorded || !mover.isEnabled()
                ? Mono.empty()
                : Handoff.fromCaller(recorded, time.detachedScheduler()));
    }

    /** An instance that has started before the first job was scheduled uses the jobs, too. */
    private JobHandler recording(JobHandler handler) {
        return job -> {
            afterRecord().subscribe();
            return handler.trigger(job);
        };
    }

    @Override
    public Mono<String> epoch() {
        return afterMove().then(Mono.fromSupplier(mover::epoch));
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return afterMove().then(afterRecord()).then(Mono.defer(() -> delegate.schedule(job, overwrite)));
    }

    @Override
    public void checkStore() {
        delegate.checkStore();
    }

    @Override
    public Mono<JobSpec> get(JobKey key) {
        return afterMove().then(Mono.defer(() -> delegate.get(key)));
    }

    @Override
    public @Nullable Instant nextTime(JobSpec job) {
        return delegate.nextTime(job);
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return afterMove().then(Mono.defer(() -> delegate.delete(key)));
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        return afterMove().thenMany(Flux.defer(() -> delegate.list(target)));
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        return afterMove().then(Mono.defer(() -> delegate.deleteAll(target, namePrefix)));
    }

    @Override
    public void startJobs(JobHandler handler) {
        delegate.startJobs(recording(handler));
    }

    @Override
    public Mono<Void> stopJobs() {
        return delegate.stopJobs();
    }

    @Override
    public void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        delegate.deliverReminders(actorTypes, recording(handler));
    }

    @Override
    public List<String> addresses() {
        return delegate.addresses();
    }

    @Override
    public boolean isShared() {
        return delegate.isShared();
    }

    @Override
    public void onFailedTrigger(Consumer<JobKey> listener) {
        delegate.onFailedTrigger(listener);
    }

    @Override
    public FailedTriggers failedTriggers() {
        return delegate.failedTriggers();
    }

    @Override
    public Mono<Void> reload() {
        return delegate.reload();
    }

    @Override
    public Mono<Void> close() {
        Mono<Void> left =
                mover.leave().timeout(RECORD_TIMEOUT, time.scheduler()).onErrorComplete();
        return Mono.fromRunnable(background::dispose)
                .then(delegate.close())
                .then(left)
                .doFinally(end -> open());
    }
}
