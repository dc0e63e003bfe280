package dev.inlay.spring.internal.job;

import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.job.control.JobInspection;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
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

    /** A count reads each failed trigger, and a retention can keep millions. From this many on, they are counted less often. */
    private static final long MANY_FAILED = 10_000;

    private static final Duration MAX_AGE_OF_MANY = Duration.ofMinutes(5);

    private final JobClient jobs;
    private final JobInspection inspection;
    private final RateLimit refreshes;
    private final RateLimit longCounts;
    private final RateLimit warnings;
    private final AtomicBoolean isReading = new AtomicBoolean();
    private volatile Map<String, JobMethodStatus> latest = Map.of();

    /** Null unless the latest count has succeeded. */
    private volatile @Nullable Map<String, Long> failed;

    MethodStatuses(JobClient jobs, JobInspection inspection, TimeSource time) {
        this.inspection = inspection;
        this.jobs = jobs;
        this.refreshes = new RateLimit(MAX_AGE, time);
        this.longCounts = new RateLimit(MAX_AGE_OF_MANY, time);
        this.warnings = new RateLimit(Duration.ofHours(1), time);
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
        boolean isKnown = get(method) != null;
        Map<String, Long> counts = failed;
        return isKnown && counts != null ? counts.getOrDefault(method, 0L) : null;
    }

    /** Never fails, because the other gauges need no count. Dapr's scheduler has none. */
    private Mono<Void> countFailed(Scheduler realTime) {
        Map<String, Long> last = failed;
        boolean areMany = last != null
                && last.values().stream().mapToLong(Long::longValue).sum() >= MANY_FAILED;
        if (!longCounts.tryAcquire() && areMany) {
            return Mono.empty();
        }
        return inspection
                .countFailed()
                .timeout(TIMEOUT, realTime)
                .doOnNext(counts -> failed = counts)
                .doOnError(this::countHasFailed)
                .onErrorComplete()
                .then();
    }

    private void countHasFailed(Throwable error) {
        failed = null;
        if (warnings.tryAcquire()) {
            LOG.warn("The gauge inlay.jobs.failed has no value: {}", ErrorMessages.of(error));
        }
    }

    private void refresh() {
        Scheduler realTime = TimeSource.system().scheduler();
        Mono<Void> read = jobs.methods()
                .collectMap(JobMethodStatus::name)
                .timeout(TIMEOUT, realTime)
                .delayUntil(statuses -> countFailed(realTime))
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
