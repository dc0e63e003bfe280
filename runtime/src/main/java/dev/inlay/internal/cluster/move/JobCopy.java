package dev.inlay.internal.cluster.move;

import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.scheduler.JobImport;
import dev.inlay.internal.job.store.JobExport;
import dev.inlay.internal.schedule.JobTarget;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Copies jobs, tasks and reminders with their progress, failed ones too, and the documents of the scheduler. */
record JobCopy(List<JobExport> sources, JobImport target, StateKeys keys) {

    /** The other documents describe running instances. */
    private static final List<String> LASTING = List.of(
            SchedulerDocuments.CONTRACT,
            SchedulerDocuments.PAUSED,
            SchedulerDocuments.RUNS,
            SchedulerDocuments.RETENTION,
            SchedulerDocuments.LABELS);

    private static final int DOCUMENTS_OF_A_PAGE = 8;

    /** The store writes concurrent jobs in one transaction. */
    private static final int CONCURRENCY = 256;

    /** The names of what the target has. */
    Flux<String> existing() {
        return target.keys().concatWith(documentKeys());
    }

    private Flux<String> documentKeys() {
        return Flux.fromIterable(LASTING)
                .concatMap(prefix -> target.documents().scan(KeyRange.of(prefix), DOCUMENTS_OF_A_PAGE))
                .map(DocumentStore.Document::key);
    }

    Mono<Void> copy(CopyContext context) {
        Flux<JobExport.Entry> jobs = Flux.fromIterable(sources).concatMap(JobExport::jobs, 0);
        Mono<Void> copied = TransactionBatches.of(
                        jobs, entry -> entry.job().data().value().length)
                .concatMap(batch -> copy(batch, context), 0)
                .then();
        return target.asReplica(copied).then(copyDocuments(context));
    }

    private Mono<Void> copy(List<JobExport.Entry> batch, CopyContext context) {
        MoveCounts counts = context.counts();
        return context.existing()
                .without(batch, this::namesOf, entry -> counts.skip(target.key(entry)))
                .delayUntil(own -> context.lock().confirm())
                .flatMapIterable(own -> own)
                .flatMap(
                        entry -> target.add(entry)
                                .doOnSuccess(done -> counts.add(
                                        entry.failure() == null ? MoveCounts.Kind.JOBS : MoveCounts.Kind.FAILED_JOBS,
                                        1)),
                        CONCURRENCY)
                .then();
    }

    /** A reminder stays with the state of its actor. */
    private List<String> namesOf(JobExport.Entry entry) {
        return entry.job().key().target() instanceof JobTarget.Actor actor
                ? List.of(target.key(entry), keys.actor(actor.type(), actor.id()))
                : List.of(target.key(entry));
    }

    private Mono<Void> copyDocuments(CopyContext context) {
        return Flux.fromIterable(sources)
                .concatMap(JobExport::documents, 0)
                .filter(document -> LASTING.stream().anyMatch(document.key()::startsWith))
                .concatMap(
                        document -> context.lock()
                                .confirm()
                                .then(Mono.defer(() -> target.documents()
                                        .write(document.key(), "", document.content(), document.expiry()))),
                        0)
                .then(Mono.defer(() -> SchedulerDocuments.pausesChanged(target.documents())));
    }

    /** Deletes the copies of earlier attempts. */
    Mono<Void> undo(CopyContext context) {
        return copies(target.keys(), context)
                .flatMap(target::delete, CONCURRENCY)
                .thenMany(copies(documentKeys(), context))
                .concatMap(key -> target.documents().delete(KeyRange.only(key)))
                .then();
    }

    private static Flux<String> copies(Flux<String> names, CopyContext context) {
        return TransactionBatches.of(names, String::length)
                .concatMap(batch -> context.existing().without(batch, List::of, name -> {}), 0)
                .delayUntil(batch -> context.lock().confirm())
                .concatMapIterable(batch -> batch, 1);
    }
}
