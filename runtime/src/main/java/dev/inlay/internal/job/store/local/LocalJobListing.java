package dev.inlay.internal.job.store.local;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.ListedData;
import dev.inlay.internal.job.store.QueueNames;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** The lists of a {@link LocalJobStore}. Its {@link JobTable} is the lock, also for the {@link FailedTable}. */
record LocalJobListing(JobTable table, FailedTable failed, LocalJobMessages messages) implements JobListing {

    private static final String CLAIMED = QueueNames.CLAIMED + 0;

    private String prefix() {
        return JobKeys.failedOf(
                messages.app().namespaceOrDefault(), messages.app().appId());
    }

    private <T> Mono<T> locked(Supplier<T> read) {
        return Mono.fromSupplier(() -> {
            synchronized (table) {
                return read.get();
            }
        });
    }

    private Stream<String> queuesWith(String prefix) {
        Stream<QueueTarget> targets = prefix.startsWith(QueueNames.PARKED_FOR_KEY)
                ? table.keyTargets(prefix.substring(QueueNames.PARKED_FOR_KEY.length()))
                : table.parkedTargets().stream();
        return Stream.of(
                        targets.map(QueueNames::parked),
                        failed.methods().stream().map(method -> QueueNames.failed(prefix(), method)),
                        Stream.of(CLAIMED))
                .flatMap(queues -> queues)
                .filter(queue -> queue.startsWith(prefix) && !queue.equals(prefix));
    }

    @Override
    public Mono<List<String>> queues(String prefix) {
        return locked(() -> queuesWith(prefix).toList());
    }

    @Override
    public Mono<List<Listed>> inQueue(String queue, Place from, int limit, boolean withData) {
        Instant time = from.time();
        if (QueueNames.isFailed(queue)) {
            Instant end = time == null ? Instant.MAX : time.plus(1, ChronoUnit.MICROS);
            return locked(() -> JobTable.lazily(failed.before(QueueNames.methodOfFailed(queue), end))
                    .skip(from.skipped())
                    .limit(limit)
                    .map(this::listed)
                    .toList());
        }
        return locked(() -> entriesOf(queue)
                .dropWhile(entry -> time != null && entry.progress().at().isBefore(time))
                .skip(from.skipped())
                .limit(limit)
                .map(entry -> listed(entry, queue))
                .toList());
    }

    private Stream<JobTable.Entry> entriesOf(String queue) {
        return switch (QueueNames.placeOf(queue)) {
            case SCHEDULED -> table.scheduled();
            case PARKED -> table.parkedFor(QueueNames.targetOf(queue));
            case CLAIMED ->
                table.claimed().stream()
                        .sorted(Comparator.comparing((JobTable.Entry entry) ->
                                        entry.progress().at())
                                .thenComparing(JobTable.Entry::key));
        };
    }

    @Override
    public Mono<List<Listed>> inQueues(String prefix, int limit, boolean withData) {
        return locked(() -> queuesWith(prefix)
                .flatMap(queue -> entriesOf(queue).map(entry -> listed(entry, queue)))
                .limit(limit)
                .toList());
    }

    /** The keys of failed triggers have no application in memory. */
    @Override
    public Mono<List<Listed>> withPrefix(String prefix, int limit) {
        String id = prefix.startsWith(prefix()) ? prefix.substring(prefix().length()) : null;
        String own = id == null ? prefix : LocalJobKeys.ofFailed(id);
        return locked(() -> Stream.concat(
                        table.from(own)
                                .takeWhile(entry -> entry.key().startsWith(own))
                                .limit(limit)
                                .map(entry -> listed(entry, queueOf(entry))),
                        id == null
                                ? Stream.empty()
                                : failed.from(id, limit).stream()
                                        .filter(kept -> kept.id().startsWith(id))
                                        .map(this::listed))
                .sorted(Comparator.comparing(job -> job.trigger().key()))
                .limit(limit)
                .toList());
    }

    /** For which target a job is parked makes no difference to its state. */
    private String queueOf(JobTable.Entry entry) {
        return switch (table.placeOf(entry)) {
            case SCHEDULED -> QueueNames.SCHEDULED;
            case PARKED -> QueueNames.PARKED;
            case CLAIMED -> CLAIMED;
        };
    }

    @Override
    public Mono<Long> count(String queue, int limit) {
        return locked(() -> QueueNames.isFailed(queue)
                ? Math.min(limit, failed.size(QueueNames.methodOfFailed(queue)))
                : entriesOf(queue).limit(limit).count());
    }

    private Listed listed(JobTable.Entry entry, String queue) {
        String id = LocalJobKeys.failedId(entry.key());
        return new Listed(
                messages.trigger(id == null ? entry.key() : prefix() + id, entry.generation(), entry.progress()),
                queue,
                entry.progress().at().truncatedTo(ChronoUnit.MICROS),
                ListedData.of(entry.job().data()));
    }

    private Listed listed(KeptTrigger kept) {
        Trigger last = messages.trigger(prefix() + kept.id(), 0, JobProgress.restored(kept.job()));
        return new Listed(
                new Trigger(
                        last.key(),
                        0,
                        last.target(),
                        last.progress(),
                        FailedJobs.definition(last, kept.reason()),
                        last.dataBytes()),
                QueueNames.failed(prefix(), kept.method()),
                kept.failed().truncatedTo(ChronoUnit.MICROS),
                ListedData.of(kept.job().job().data()));
    }
}
