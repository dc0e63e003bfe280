package dev.inlay.spring.job;

import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.internal.control.JobInspection;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** The state of the job methods for gauges. It is read from the store only when a gauge is. Thread-safe. */
final class MethodStatuses {

    private static final Logger LOG = LoggerFactory.getLogger(MethodStatuses.class);

    private static final Duration MAX_AGE = Duration.ofSeconds(10);
    private static final Duration MAX_WAIT = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final JobClient jobs;
    private final JobInspection inspection;
    private final RateLimit refreshes;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private volatile Map<String, JobMethodStatus> latest = Map.of();
    private volatile Map<String, Long> failed = Map.of();

    MethodStatuses(JobClient jobs, JobInspection inspection, TimeSource time) {
        this.inspection = inspection;
        this.jobs = jobs;
        this.refreshes = new RateLimit(MAX_AGE, time);
    }

    /** Null if the store cannot be read. While the store is slow, and on an event loop, the result is that of the previous read. */
    @Nullable JobMethodStatus get(String method) {
        if (refreshes.tryAcquire() && !isReading.getAndSet(true)) {
            refresh();
        }
        return latest.get(method);
    }

    /** The number of failed triggers of a method; null as for {@link #get}. */
    @Nullable Long failed(String method) {
        return get(method) == null ? null : failed.get(method);
    }

    /** A scheduler of an earlier release cannot count them, but has the other values. */
    private Mono<Void> countFailed(Set<String> methods) {
        return inspection
                .countFailed()
                .map(counts ->
                        methods.stream().collect(Collectors.toMap(name -> name, name -> counts.getOrDefault(name, 0L))))
                .onErrorReturn(Map.of())
                .doOnNext(counts -> failed = counts)
                .then();
    }

    private void refresh() {
        Scheduler realTime = TimeSource.system().scheduler();
        Mono<Void> read = jobs.methods()
                .collectMap(JobMethodStatus::name)
                .delayUntil(statuses -> countFailed(statuses.keySet()))
                .timeout(TIMEOUT, realTime)
                .doOnError(
                        error -> LOG.debug("The state of the job methods cannot be read: {}", ErrorMessages.of(error)))
                .onErrorReturn(Map.of())
                .doOnNext(statuses -> {
                    latest = statuses;
                    isReading.set(false);
                })
                .then()
                .cache();
        read.subscribe();
        if (!Schedulers.isInNonBlockingThread()) {
            read.timeout(MAX_WAIT, Mono.empty(), realTime).block();
        }
    }
}
