package dev.inlay.job.internal.cluster;

import dev.inlay.app.JobMessages;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.job.internal.store.FailedJobs;
import dev.inlay.job.internal.store.JobExport;
import dev.inlay.job.internal.store.JobListing;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.store.QueueNames;
import dev.inlay.job.internal.store.SchedulerDocuments;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.job.remote.internal.ExtraFields;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.scheduler.Job;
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
        Job job = JobMessages.read(JobKeys.jobKey(named.getName(), named.getMetadata()), named.getJob());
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
