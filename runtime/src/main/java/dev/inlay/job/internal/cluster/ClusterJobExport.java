package dev.inlay.job.internal.cluster;

import dev.inlay.app.JobMessages;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.job.internal.store.FailedJobs;
import dev.inlay.job.internal.store.JobExport;
import dev.inlay.job.internal.store.JobListing;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.store.KeyRange;
import dev.inlay.job.internal.store.SchedulerDocuments;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.job.remote.internal.ExtraFields;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.scheduler.Job;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The jobs of an application in a former cluster. Of the documents, it has those that never expire: a store does not tell the others' times. */
public record ClusterJobExport(JobStore store, AppIdentity app, TimeSource time) implements JobExport {

    private static final int DOCUMENTS_OF_A_PAGE = 8;

    @Override
    public Flux<Entry> jobs() {
        return ClusterJobs.scan(store)
                .concatMap(
                        trigger -> Mono.zip(
                                store.get(trigger.key()),
                                failedAt(trigger),
                                (job, failed) -> entry(trigger, job, failed)),
                        0);
    }

    /** A job that has not failed has no such time, and gets any. */
    private Mono<Instant> failedAt(Trigger trigger) {
        return JobKeys.isFailed(trigger.key())
                ? store.listing().withKey(trigger.key()).map(JobListing.Listed::at)
                : Mono.just(time.now());
    }

    private static Entry entry(Trigger trigger, NamedJob named, Instant failed) {
        Job job = JobMessages.read(JobKeys.jobKey(named.getName(), named.getMetadata()), named.getJob());
        String key = trigger.key();
        if (!JobKeys.isFailed(key)) {
            return new Entry(job, trigger.progress(), null);
        }
        boolean isRetried = trigger.progress().failures() == 0;
        return new Entry(
                job,
                trigger.progress(),
                new Failure(FailedJobs.idOf(key), failed, ExtraFields.reasonOf(named), isRetried));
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
