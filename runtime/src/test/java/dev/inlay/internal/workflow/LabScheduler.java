package dev.inlay.internal.workflow;

import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobHandler;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The scheduler of a {@link Lab}. A reminder fires once, and is retried until it succeeds. */
final class LabScheduler {

    private static final Duration RETRY = Duration.ofSeconds(1);

    final Map<JobKey, JobSpec> jobs = new LinkedHashMap<>();

    /** Runs when a reminder has ended or was deleted. */
    Runnable afterRemoval = () -> {};

    Consumer<JobSpec> onAdd = job -> {};

    /** These are acknowledged, but not stored. */
    Predicate<JobSpec> isIgnored = job -> false;

    /** How late each reminder is. */
    Duration delay = Duration.ZERO;

    int writes;
    boolean isDown;

    /** Those of a scheduler service, which also reaches other applications. */
    List<String> addresses = List.of();

    private final VirtualTimeScheduler clock;
    private final TimeSource time;
    private final Function<DueJob, Mono<Void>> delivery;

    LabScheduler(VirtualTimeScheduler clock, Function<DueJob, Mono<Void>> delivery) {
        this.clock = clock;
        this.time = TimeSource.of(clock);
        this.delivery = delivery;
    }

    List<String> names() {
        return jobs.keySet().stream().map(JobKey::name).toList();
    }

    void add(JobSpec job) {
        onAdd.accept(job);
        if (isIgnored.test(job)) {
            return;
        }
        writes++;
        jobs.put(job.key(), job);
        fireAfter(
                job, Duration.between(time.now(), Instant.parse(job.dueTime())).plus(delay));
    }

    @SuppressWarnings("ReferenceEquality") // A job that was replaced by an equal one is another job.
    private void fireAfter(JobSpec job, Duration wait) {
        clock.schedule(
                () -> {
                    if (jobs.get(job.key()) == job) {
                        Mono.defer(() -> isDown
                                        ? Mono.error(unavailable())
                                        : delivery.apply(new DueJob(job.key(), job.data())))
                                .subscribe(null, error -> fireAfter(job, RETRY), () -> {
                                    jobs.computeIfPresent(job.key(), (key, present) -> present == job ? null : present);
                                    afterRemoval.run();
                                });
                    }
                },
                Math.max(0, wait.toNanos()),
                TimeUnit.NANOSECONDS);
    }

    private static RuntimeException unavailable() {
        return new JobSchedulerException(JobSchedulerException.Reason.UNAVAILABLE, "no reply", null);
    }

    /** As one process sees it. */
    JobScheduler through(Faults network, Consumer<JobHandler> onHandler) {
        return new JobScheduler() {
            @Override
            public Mono<Void> schedule(JobSpec job, boolean overwrite) {
                return call(() -> {
                    if (!overwrite && jobs.containsKey(job.key())) {
                        throw new JobSchedulerException(JobSchedulerException.Reason.EXISTS, "exists", null);
                    }
                    add(job);
                    return null;
                });
            }

            @Override
            public Mono<JobSpec> get(JobKey key) {
                return call(() -> jobs.get(key));
            }

            @Override
            public Mono<Void> delete(JobKey key) {
                return call(() -> {
                    writes++;
                    jobs.remove(key);
                    afterRemoval.run();
                    return null;
                });
            }

            private <T> Mono<T> call(Supplier<T> work) {
                return network.call(
                        () -> isDown ? Mono.error(unavailable()) : Mono.fromSupplier(work), LabScheduler::unavailable);
            }

            @Override
            public void deliverReminders(Set<String> actorTypes, JobHandler handler) {
                onHandler.accept(actorTypes.isEmpty() ? null : handler);
            }

            @Override
            public List<String> addresses() {
                return addresses;
            }

            @Override
            public boolean isShared() {
                return true;
            }

            @Override
            public Flux<JobSpec> list(JobTarget target) {
                throw new UnsupportedOperationException();
            }

            @Override
            public Mono<Void> deleteAll(JobTarget target, String namePrefix) {
                throw new UnsupportedOperationException();
            }

            @Override
            public void startJobs(JobHandler handler) {}

            @Override
            public Mono<Void> stopJobs() {
                return Mono.empty();
            }

            @Override
            public Mono<Void> close() {
                return Mono.empty();
            }
        };
    }
}
