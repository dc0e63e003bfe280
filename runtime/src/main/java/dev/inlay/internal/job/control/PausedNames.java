package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.schedule.TriggerRule;
import java.time.Instant;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The paused jobs and methods of an application. A pause belongs to a name, so it outlasts a deployment that replaces the job. */
final class PausedNames {

    /** Each replica has them in memory. */
    private static final int MAX_PAUSED = 10_000;

    private PausedNames() {}

    /** Returns false if the name was paused already. */
    static Mono<Boolean> pause(ApplicationStore store, String name) {
        String key = store.key(SchedulerDocuments.PAUSED, name);
        return list(store, "")
                .flatMap(paused -> paused.length < MAX_PAUSED
                        ? store.documents().write(key, "", store.time().now().toString(), TriggerRule.NEVER)
                        : Mono.error(new IllegalArgumentException(
                                MAX_PAUSED + " jobs are paused already (cure: resume some, or pause their method)")))
                .delayUntil(isNew -> announce(store));
    }

    /** Returns false if the name was not paused. */
    static Mono<Boolean> resume(ApplicationStore store, String name) {
        Mono<?> undoDeferral = store.find(name)
                .filter(job -> isDeferred(job, store.time().now()))
                .flatMap(job -> store.jobs()
                        .reschedule(job.trigger(), job.trigger().progress().due()))
                .doOnNext(done -> store.wake().run());
        return has(store, name)
                .delayUntil(wasPaused -> store.documents()
                        .delete(KeyRange.only(store.key(SchedulerDocuments.PAUSED, name)))
                        .then(announce(store))
                        .then(undoDeferral));
    }

    /** A longer back-off goes on. */
    private static boolean isDeferred(QueuedJob job, Instant now) {
        return job.at().isAfter(job.trigger().progress().due())
                && (job.at().equals(TriggerRule.NEVER) || !job.at().isAfter(now.plus(QueuedJob.PAUSE_RECHECK)));
    }

    /** Also after a call that changed nothing, which may repeat one that has failed before this step. */
    private static Mono<Void> announce(ApplicationStore store) {
        return SchedulerDocuments.pausesChanged(store.documents()).then(store.reloadPauses());
    }

    static Mono<Boolean> has(ApplicationStore store, String... names) {
        return Flux.fromArray(names)
                .distinct()
                .concatMap(name -> store.documents().get(store.key(SchedulerDocuments.PAUSED, name)))
                .count()
                .map(found -> found > 0);
    }

    static Mono<String[]> list(ApplicationStore store, String namePrefix) {
        int start = store.key(SchedulerDocuments.PAUSED, "").length();
        return store.documents()
                .read(KeyRange.of(store.key(SchedulerDocuments.PAUSED, namePrefix)), MAX_PAUSED)
                .map(found -> found.stream()
                        .map(document -> document.key().substring(start))
                        .toArray(String[]::new));
    }
}
