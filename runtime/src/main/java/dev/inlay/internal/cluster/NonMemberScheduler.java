package dev.inlay.internal.cluster;

import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.scheduler.ClusterJobScheduler;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps the jobs of a {@link NonMember} in the cluster while that is attached. Both schedulers trigger jobs meanwhile. Thread-safe. */
record NonMemberScheduler(NonMember nonMember, JobScheduler alone, ClusterJobScheduler shared)
        implements JobScheduler, JobControl, MethodOffer.Receiver {

    private JobScheduler current() {
        return nonMember.isAttached() ? shared : alone;
    }

    private Mono<JobScheduler> decided() {
        return nonMember.decide().then(Mono.fromSupplier(this::current));
    }

    /** The members could not deliver the reminders of a type that they lack. */
    private Mono<JobScheduler> of(JobTarget target) {
        return decided()
                .map(current ->
                        target instanceof JobTarget.Actor actor && !nonMember.isRemote(actor.type()) ? alone : current);
    }

    @Override
    public void start() {
        alone.start();
    }

    @Override
    public Mono<Void> schedule(JobSpec job, boolean overwrite) {
        return of(job.key().target()).flatMap(scheduler -> scheduler.schedule(job, overwrite));
    }

    @Override
    public Mono<JobSpec> get(JobKey key) {
        return of(key.target()).flatMap(scheduler -> scheduler.get(key));
    }

    @Override
    public @Nullable Instant nextTime(JobSpec job) {
        return current().nextTime(job);
    }

    @Override
    public Mono<Void> delete(JobKey key) {
        return of(key.target()).flatMap(scheduler -> scheduler.delete(key));
    }

    @Override
    public Flux<JobSpec> list(JobTarget target) {
        return of(target).flatMapMany(scheduler -> scheduler.list(target));
    }

    @Override
    public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
        return of(target).flatMap(scheduler -> scheduler.deleteAll(target, namePrefix));
    }

    @Override
    public <Q, A> Mono<A> call(ControlCall<Q, A> operation, Q request) {
        return decided()
                .flatMap(scheduler -> Objects.requireNonNull(scheduler.extension(JobControl.class))
                        .call(operation, request));
    }

    @Override
    public void offer(List<MethodOffer> methods) {
        Objects.requireNonNull(alone.extension(MethodOffer.Receiver.class)).offer(methods);
        shared.offer(methods);
    }

    /** The runtime has started by now, so it is known whether the instance is attached. The members may lack a method that this instance has. */
    @Override
    public void startJobs(JobHandler handler) {
        alone.startJobs(handler);
        if (nonMember.isAttached()) {
            shared.startJobs(handler);
        }
    }

    @Override
    public Mono<Void> stopJobs() {
        return Mono.when(alone.stopJobs(), shared.stopJobs());
    }

    @Override
    public void deliverReminders(Set<String> actorTypes, JobHandler handler) {
        alone.deliverReminders(actorTypes, handler);
    }

    @Override
    public FailedTriggers failedTriggers() {
        return current().failedTriggers();
    }

    @Override
    public void onFailedTrigger(Consumer<JobKey> listener) {
        alone.onFailedTrigger(listener);
        shared.onFailedTrigger(listener);
    }

    @Override
    public Mono<String> epoch() {
        return alone.epoch();
    }

    @Override
    public boolean isShared() {
        return current().isShared();
    }

    @Override
    public Mono<Void> reload() {
        return alone.reload();
    }

    @Override
    public Mono<Void> close() {
        return Mono.when(alone.close(), shared.close());
    }
}
