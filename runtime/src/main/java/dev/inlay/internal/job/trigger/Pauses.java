package dev.inlay.internal.job.trigger;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** This replica's copy of the names of the paused jobs and methods. Thread-safe. */
final class Pauses {

    private static final int PAGE = 1000;

    private final JobStore store;
    private final Runnable changed;

    /** One at a time, so that an older list never replaces a newer one. */
    private final Limiter reads;

    private final AtomicBoolean isPolling = new AtomicBoolean();
    private volatile @Nullable String version;
    private volatile Set<String> keys = Set.of();

    Pauses(JobStore store, Runnable changed, TimeSource time) {
        this.store = store;
        this.changed = changed;
        this.reads = new Limiter("the reads of paused jobs", 1, QueueLimit.STANDARD, time.detachedScheduler());
    }

    boolean areKnown() {
        return version != null;
    }

    boolean hasMethod(QueueTarget target) {
        return !keys.isEmpty()
                && keys.contains(SchedulerDocuments.PAUSED
                        + target.asMethod().app().text()
                        + target.asMethod().name());
    }

    /** Whether the job itself is paused. The retry of a failed trigger is not that job. */
    boolean hasJob(Trigger trigger) {
        return !keys.isEmpty()
                && !JobKeys.isFailed(trigger.key())
                && keys.contains(SchedulerDocuments.PAUSED
                        + JobKeys.target(trigger.job().getMetadata()).text()
                        + trigger.job().getName());
    }

    /** When a paused job is claimed again, unless it is resumed before. */
    Instant recheckTime(Instant now) {
        return store.isLocal() ? TriggerRule.NEVER : now.plus(QueuedJob.PAUSE_RECHECK);
    }

    Mono<Void> reload() {
        return reads.run(
                0,
                Mono.defer(() -> store.documents().get(SchedulerDocuments.PAUSES_VERSION))
                        .defaultIfEmpty("")
                        .filter(stored -> !stored.equals(version))
                        .flatMap(this::read));
    }

    private Mono<Void> read(String storedVersion) {
        Flux<DocumentStore.Document> paused = storedVersion.isEmpty()
                ? Flux.empty()
                : store.documents().scan(KeyRange.of(SchedulerDocuments.PAUSED), PAGE);
        return paused.map(DocumentStore.Document::key)
                .collect(Collectors.toSet())
                .doOnNext(found -> {
                    keys = found;
                    version = storedVersion;
                    changed.run();
                })
                .then();
    }

    void poll() {
        if (!isPolling.getAndSet(true)) {
            reload().doOnTerminate(() -> isPolling.set(false))
                    .subscribe(null, error -> LoopThread.LOG.debug("Paused jobs cannot be read, trying again", error));
        }
    }
}
