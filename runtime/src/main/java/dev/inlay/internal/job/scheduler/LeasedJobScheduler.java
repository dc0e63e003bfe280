package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.JobInventory;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.store.local.StateDocuments;
import dev.inlay.internal.job.store.local.StateJobStorage;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.internal.state.StoreLease;
import dev.inlay.internal.state.StoreLease.Term;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.Handoff;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Runs a new {@link LocalJobScheduler} for each term of a {@link StoreLease}, so that an instance which takes over reads the jobs again.
 * Calls wait for the lease. The lease is requested when the application is seen to have jobs; until then, reads find none. Thread-safe.
 */
public final class LeasedJobScheduler implements JobScheduler, MethodOffer.Receiver, JobInventory {

    /** How often an instance without jobs looks whether another one has scheduled the first. */
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(10);

    private final StoreLease lease;
    private final ActorStore store;
    private final AppIdentity app;
    private final TimeSource time;
    private final Disposable.Swap watch = Disposables.swap();

    private @Nullable Holder holder;
    private @Nullable LocalJobScheduler withoutJobs;
    private @Nullable JobHandler jobs;
    private Set<String> actorTypes = Set.of();
    private JobHandler reminders = job -> Mono.empty();
    private Consumer<JobKey> failures = key -> {};
    private List<MethodOffer> methods = List.of();

    /** The version of the lease at which the store had no jobs. */
    private volatile @Nullable String emptyAt;

    private record Holder(Term term, LocalJobScheduler scheduler) {

        /** A process that was suspended must not run what has become due meanwhile. */
        JobHandler confirming(JobHandler handler) {
            return job ->
                    term.confirm().onErrorMap(UndeliveredException::new).then(Mono.defer(() -> handler.trigger(job)));
        }
    }

    public LeasedJobScheduler(StoreLease lease, ActorStore store, AppIdentity app, TimeSource time) {
        this.lease = lease;
        this.store = store;
        this.app = app;
        this.time = time;
        lease.onChange(this::schedulerOf);
    }

    /** Null if the term is over. */
    private synchronized @Nullable LocalJobScheduler schedulerOf(@Nullable Term term) {
        if (holder != null && holder.term().isOver()) {
            holder.scheduler().close().subscribe();
            holder = null;
        }
        if (term == null || term.isOver()) {
            return null;
        }
        if (holder == null) {
            withoutJobs = null;
            holder = start(new Holder(term, LocalJobScheduler.of(store, term.confirm(), app, time)));
        }
        return holder.scheduler();
    }

    private Holder start(Holder next) {
        next.scheduler().onFailedTrigger(failures);
        next.scheduler().offer(methods);
        next.scheduler().deliverReminders(actorTypes, next.confirming(reminders));
        if (jobs != null) {
            next.scheduler().startJobs(next.confirming(jobs));
        }
        return next;
    }

    private synchronized LocalJobScheduler withoutJobs() {
        if (withoutJobs == null) {
            withoutJobs = LocalJobScheduler.withoutJobs(store, app, time);
        }
        return withoutJobs;
    }

    private Mono<LocalJobScheduler> leased() {
        return lease.whenHeld()
                .onErrorMap(error -> new JobSchedulerException(
                        JobSchedulerException.Reason.UNAVAILABLE, ErrorMessages.of(error), error))
                .flatMap(term -> {
                    LocalJobScheduler current = schedulerOf(term);
                    return current == null ? leased() : Mono.just(current);
                });
    }

    /** Whether the application needs the lease, which has then been requested. */
    private Mono<Boolean> isInUse() {
        return Mono.defer(() -> lease.isRequested()
                ? Mono.just(true)
                : Handoff.fromCaller(lease.status().flatMap(this::showsUse), time.detachedScheduler())
                        .onErrorMap(error -> StateDocuments.failure("read", error))
                        .map(isUsed -> {
                            if (isUsed) {
                                lease.request();
                            }
                            return lease.isRequested();
                        }));
    }

    private Mono<Boolean> showsUse(StoreLease.Status status) {
        if (status.isTaken() || status.version().equals(emptyAt)) {
            return Mono.just(status.isTaken());
        }
        return LocalJobScheduler.hasJobs(store, app).doOnNext(hasJobs -> emptyAt = hasJobs ? null : status.version());
    }

    private <T> Mono<T> read(Function<LocalJobScheduler, Mono<T>> call) {
        return isInUse()
                .flatMap(isUsed -> isUsed ? leased() : Mono.just(withoutJobs()))
                .flatMap(call);
    }

    private <Q, A> Mono<A> control(ControlCall<Q, A> operation, Q request) {
        Function<LocalJobScheduler, Mono<A>> call = scheduler ->
                Objects.requireNonNull(scheduler.extension(JobControl.class)).call(operation, request);
        if (operation.equals(ControlCall.PAUSE) || operation.equals(ControlCall.SET_RETENTION)) {
            return leased().flatMap(call);
        }
        if (operation.equals(ControlCall.READ_CONTRACT) || operation.equals(ControlCall.REPLACE_CONTRACT)) {
            // The listeners of a waiting instance run, too, and need the contract.
            return isInUse()
                    .flatMap(isUsed -> isUsed
                            ? lease.afterFirstAttempt().then(Mono.fromSupplier(lease::isHeld))
                            : Mono.just(false))
                    .flatMap(isHeld -> isHeld ? leased() : Mono.just(withoutJobs()))
                    .flatMap(call);
        }
        return read(call);
    }

    @Override
    public <T> @Nullable T extension(Class<T> type) {
        return type == JobControl.class ? type.cast((JobControl) this::control) : JobScheduler.super.extension(type);
    }

    @Override
    public void checkStore() {
        StateJobStorage.check(store);
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return leased().flatMap(scheduler -> scheduler.schedule(job, overwrite));
    }

    @Override
    public Mono<JobSpec> get(JobKey key) {
        return read(scheduler -> scheduler.get(key));
    }

    @Override
    public synchronized @Nullable Instant nextTime(JobSpec job) {
        return holder == null ? null : holder.scheduler().nextTime(job);
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return read(scheduler -> scheduler.delete(key));
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        return read(Mono::just).flatMapMany(scheduler -> scheduler.list(target));
    }

    @Override
    public Mono<List<String>> names(JobTarget target, String namePrefix, String after, int limit) {
        return read(scheduler -> scheduler.names(target, namePrefix, after, limit));
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        return read(scheduler -> scheduler.deleteAll(target, namePrefix));
    }

    @Override
    public FailedTriggers failedTriggers() {
        return new FailedTriggers() {
            @Override
            public Mono<Page> list(int limit) {
                return read(scheduler -> scheduler.failedTriggers().list(limit));
            }

            @Override
            public Mono<Integer> retry(@Nullable String id) {
                return read(scheduler -> scheduler.failedTriggers().retry(id));
            }

            @Override
            public Mono<Integer> discard(@Nullable String id) {
                return read(scheduler -> scheduler.failedTriggers().discard(id));
            }
        };
    }

    @Override
    public synchronized void offer(List<MethodOffer> offered) {
        methods = offered;
        if (holder != null) {
            holder.scheduler().offer(offered);
        }
    }

    @Override
    public synchronized void onFailedTrigger(Consumer<JobKey> listener) {
        failures = listener;
        if (holder != null) {
            holder.scheduler().onFailedTrigger(listener);
        }
    }

    @Override
    public void startJobs(JobHandler handler) {
        synchronized (this) {
            jobs = handler;
            if (holder != null) {
                holder.scheduler().startJobs(holder.confirming(handler));
            }
        }
        watch.update(isInUse()
                .retryWhen(LocalJobScheduler.untilLoaded(time))
                .filter(Boolean::booleanValue)
                .repeatWhenEmpty(looks -> looks.delayElements(WATCH_INTERVAL, time.detachedScheduler()))
                .subscribe());
    }

    @Override
    public Mono<Void> stopJobs() {
        return Mono.defer(() -> {
            synchronized (this) {
                jobs = null;
                return holder == null ? Mono.empty() : holder.scheduler().stopJobs();
            }
        });
    }

    @Override
    public void deliverReminders(Set<String> types, JobHandler handler) {
        synchronized (this) {
            actorTypes = Set.copyOf(types);
            reminders = handler;
            if (holder != null) {
                holder.scheduler().deliverReminders(types, holder.confirming(handler));
            }
        }
        if (!types.isEmpty()) {
            lease.request();
        }
    }

    @Override
    public Mono<Void> reload() {
        return read(LocalJobScheduler::reload);
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(this::closeHolder)
                .then(lease.close())
                // A term may have begun in between.
                .then(Mono.defer(this::closeHolder))
                .doFirst(watch::dispose);
    }

    private synchronized Mono<Void> closeHolder() {
        return holder == null ? Mono.empty() : holder.scheduler().close();
    }
}
