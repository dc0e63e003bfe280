package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.job.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The runs in progress: one document for each instance that has some. */
final class RunningJobs {

    /** After this silence, an instance is taken to have crashed. */
    private static final Duration TIMEOUT = RunReport.RENEWAL_INTERVAL.multipliedBy(3);

    private static final int INSTANCES_PER_READ = 8;
    private static final int STOPS_PER_READ = 1000;

    /** The document of an instance. */
    record Reported(String instance, Instant at, RunReport.Active active) {

        boolean isSilent(Instant now) {
            return at.plus(TIMEOUT).isBefore(now);
        }

        List<JobRun> runs(Instant now) {
            boolean isLost = isSilent(now);
            return active.running().values().stream()
                    .map(run -> new JobRun(
                            run.id(),
                            run.job(),
                            run.method(),
                            isLost ? JobRun.State.LOST : run.state(),
                            run.attempt(),
                            run.due(),
                            run.started(),
                            Duration.between(run.started(), isLost ? at : now),
                            run.instance(),
                            run.progress(),
                            null,
                            run.log()))
                    .toList();
        }
    }

    private RunningJobs() {}

    static Flux<Reported> all(ApplicationStore store) {
        return store.documents()
                .scan(store.all(SchedulerDocuments.RUNNING), INSTANCES_PER_READ)
                .map(document -> SchedulerDocuments.decode(document.key(), document.content(), Reported.class));
    }

    static Flux<Reported> alive(ApplicationStore store) {
        return all(store).filter(reported -> !reported.isSilent(store.time().now()));
    }

    /** The ids of the running triggers of a job. */
    static Flux<String> triggersOf(ApplicationStore store, String job) {
        return alive(store)
                .concatMapIterable(reported -> reported.active().running().entrySet())
                .filter(run -> run.getValue().job().equals(job))
                .map(Map.Entry::getKey);
    }

    /** Its instance learns of it with its next report. */
    static Mono<Boolean> stop(ApplicationStore store, String triggerId, Duration validity) {
        Instant expiry = store.time().now().plus(validity);
        return store.documents().write(stopKey(store, expiry) + triggerId, null, triggerId, expiry);
    }

    /** Ordered by expiry, so that reports do not read those that have expired. */
    private static String stopKey(ApplicationStore store, Instant expiry) {
        return store.key(
                SchedulerDocuments.CANCELLED, HexFormat.of().toHexDigits(expiry.toEpochMilli() ^ Long.MIN_VALUE) + "/");
    }

    /** The ids of the triggers that are to be stopped. */
    static Flux<String> stops(ApplicationStore store) {
        KeyRange valid = new KeyRange(
                stopKey(store, store.time().now()),
                store.all(SchedulerDocuments.CANCELLED).to());
        return store.documents().scan(valid, STOPS_PER_READ).map(DocumentStore.Document::content);
    }

    /** Returns the {@link #stops}. */
    static Mono<String[]> report(ApplicationStore store, RunReport report) {
        RunReport.Active active = report.active();
        // In this order, a run is always in one of the two.
        return RunHistory.append(store, report.ended(), report.texts(), report.limits())
                .then(active == null ? Mono.empty() : write(store, report.instance(), active, report.limits()))
                .then(report.isFirst() ? archiveLost(store, report.limits()) : Mono.empty())
                .thenMany(stops(store))
                .collectList()
                .map(ids -> ids.toArray(String[]::new));
    }

    private static Mono<Void> write(
            ApplicationStore store, String instance, RunReport.Active active, HistoryLimits limits) {
        String key = store.key(SchedulerDocuments.RUNNING, instance);
        Instant now = store.time().now();
        return active.equals(RunReport.Active.NONE)
                ? store.documents().delete(KeyRange.only(key))
                : store.documents()
                        .write(
                                key,
                                null,
                                SchedulerDocuments.encode(new Reported(instance, now, active)),
                                now.plus(TIMEOUT).plus(limits.maxAge()))
                        .then();
    }

    private static Mono<Void> archiveLost(ApplicationStore store, HistoryLimits limits) {
        Instant now = store.time().now();
        return all(store)
                .filter(reported -> reported.isSilent(now))
                .concatMap(lost -> RunHistory.append(store, lost.runs(now), Map.of(), limits)
                        .then(write(store, lost.instance(), RunReport.Active.NONE, limits)))
                .then();
    }
}
