package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.JobExport;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The jobs of an application in a former cluster. Of the documents, it has those that never expire: a store does not tell the others' times. */
public record ClusterJobExport(JobStore store, AppIdentity app) implements JobExport {

    private static final int DOCUMENTS_OF_A_PAGE = 8;

    @Override
    public Flux<Entry> jobs() {
        return ClusterJobs.scan(store)
                .concatMap(trigger -> store.get(trigger.key()).flatMap(job -> entry(trigger, job)), 0);
    }

    private Mono<Entry> entry(Trigger trigger, NamedJob named) {
        JobSpec job = JobMessages.read(JobKeys.jobKey(named.getName(), named.getMetadata()), named.getJob());
        return JobKeys.isFailed(trigger.key())
                ? store.listing()
                        .withKey(trigger.key())
                        .map(kept -> new Entry(job, trigger.progress(), failureOf(kept)))
                : Mono.just(new Entry(job, trigger.progress(), null));
    }

    private static Failure failureOf(JobListing.Listed kept) {
        Trigger trigger = kept.trigger();
        return new Failure(
                FailedJobs.idOf(trigger.key()),
                QueueNames.isFailedOfMethod(kept.queue())
                        ? QueueNames.methodOfFailed(kept.queue())
                        : FailedJobs.methodOf(trigger),
                kept.at(),
                ExtraFields.reasonOf(trigger.job()),
                trigger.progress().failures() == 0);
    }

    @Override
    public Flux<Document> documents() {
        return Flux.just(
                        SchedulerDocuments.PAUSED,
                        SchedulerDocuments.CONTRACT,
                        SchedulerDocuments.RETENTION,
                        SchedulerDocuments.LABELS)
                .concatMap(prefix -> store.documents().scan(KeyRange.of(prefix), DOCUMENTS_OF_A_PAGE))
                .map(found -> new Document(found.key(), found.content(), TriggerRule.NEVER));
    }
}
