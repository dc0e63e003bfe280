package dev.inlay.job.local;

import dev.inlay.annotation.InternalApi;
import dev.inlay.component.AppIdentity;
import dev.inlay.scheduler.FailedTriggers;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobHandler;
import dev.inlay.scheduler.JobKey;
import dev.inlay.scheduler.JobScheduler;
import dev.inlay.scheduler.JobTarget;
import dev.inlay.state.ActorStore;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The {@link JobScheduler} of an application with one instance, which keeps its jobs in a state store. It only delegates, because a
 * released class cannot extend an internal one. The runtime calls the delegate itself. Thread-safe.
 */
@InternalApi
public final class LocalJobScheduler implements JobScheduler {

    private final JobScheduler delegate;

    private LocalJobScheduler(JobScheduler delegate) {
        this.delegate = delegate;
    }

    /**
     * Creates a scheduler without reading its jobs.
     *
     * @param store keeps the jobs; without a store, they end with the process
     */
    public static LocalJobScheduler of(ActorStore store, AppIdentity app, TimeSource time) {
        LocalLimits limits = LocalLimits.ofHeap(Runtime.getRuntime().maxMemory());
        return new LocalJobScheduler(LocalStoreScheduler.of(store, app, time, ZoneId.systemDefault(), limits));
    }

    @Override
    public Mono<Void> schedule(Job job, boolean overwrite) {
        return delegate.schedule(job, overwrite);
    }

    @Override
    public Mono<Job> get(JobKey key) {
        return delegate.get(key);
    }

    @Override
    public @Nullable Instant nextTime(Job job) {
        return delegate.nextTime(job);
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return delegate.delete(key);
    }

    @Override
    public Flux<Job> list(JobTarget target) {
        return delegate.list(target);
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        return delegate.deleteAll(target, namePrefix);
    }

    @Override
    public void startJobs(JobHandler handler) {
        delegate.startJobs(handler);
    }

    @Override
    public Mono<Void> stopJobs() {
        return delegate.stopJobs();
    }

    @Override
    public void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        delegate.deliverReminders(actorTypes, handler);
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
        return delegate.close();
    }

    @Override
    public <T> @Nullable T extension(Class<T> type) {
        return delegate.extension(type);
    }
}
