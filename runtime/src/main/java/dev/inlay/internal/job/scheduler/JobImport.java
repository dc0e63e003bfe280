package dev.inlay.internal.job.scheduler;

import com.google.protobuf.Any;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.JobExport.Entry;
import dev.inlay.internal.job.store.JobExport.Failure;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.trigger.JobCreation;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import java.util.concurrent.ThreadLocalRandom;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Stores exported jobs with their progress in a cluster in which no instance of their application runs. */
public record JobImport(JobStore store, AppIdentity app) {

    /** Always the same, so that an import replaces the registration of one that has crashed. */
    private static final String REPLICA = "import";

    /** Those of all jobs and failed triggers in the cluster. */
    public Flux<String> keys() {
        return ClusterJobs.scan(store).map(Trigger::key);
    }

    /** @throws IllegalArgumentException if a cluster cannot have the job */
    public String key(Entry entry) {
        Failure failure = entry.failure();
        return failure == null
                ? JobKeys.key(entry.job().key().name(), metadata(entry))
                : JobKeys.failedOf(app.namespaceOrDefault(), app.appId()) + failure.id();
    }

    private JobMetadata metadata(Entry entry) {
        return JobKeys.metadata(app, entry.job().key().target());
    }

    /** Surrounds the calls of {@link #add}: only a replica can record that a trigger has failed. */
    public Mono<Void> asReplica(Mono<Void> work) {
        return Mono.usingWhen(Mono.defer(() -> store.join(REPLICA, "")), self -> work, self -> store.leave());
    }

    /** Keeps a job with the same key, but replaces a failed trigger, which is stored in two steps. */
    public Mono<Void> add(Entry entry) {
        Job job = JobCreation.withDefaults(ScheduleJobRequest.newBuilder()
                        .setMetadata(metadata(entry))
                        .setJob(JobMessages.write(entry.job(), Job.newBuilder()))
                        .build())
                .getJob();
        Any data = job.hasData() ? job.getData() : null;
        Trigger trigger = new Trigger(
                key(entry),
                ThreadLocalRandom.current().nextLong(),
                JobKeys.target(metadata(entry)),
                entry.progress(),
                NamedJob.newBuilder()
                        .setName(entry.job().key().name())
                        .setMetadata(JobKeys.withConcurrencyKey(
                                metadata(entry),
                                EnvelopeCodec.decodeBeginning(job.getData().getTypeUrl())
                                        .concurrencyKey()))
                        .setJob(job.toBuilder().clearData())
                        .build(),
                job.getData().getSerializedSize());
        Failure failure = entry.failure();
        if (failure == null) {
            return store.create(trigger, false, data, false).then();
        }
        Trigger retry = asRetry(trigger, failure);
        Trigger ofMethod = retry.target() instanceof QueueTarget.Application owner
                ? retry.withTarget(owner.taskMethod(failure.method()))
                : retry;
        return failure.isRetried()
                ? store.create(retry, false, data, true).then()
                : store.create(retry, true, data, true)
                        .then(Mono.defer(() -> store.fail(ofMethod, null, failure.time(), failure.reason())
                                .then()));
    }

    /** The retry of a failed trigger, before the attempt that {@link JobStore#fail} counts. */
    private static Trigger asRetry(Trigger trigger, Failure failure) {
        Progress last = trigger.progress();
        int failures = failure.isRetried() ? 0 : Math.max(0, last.failures() - 1);
        return new Trigger(
                trigger.key(),
                trigger.generation(),
                trigger.target(),
                new Progress(last.created(), last.due(), 0, failures),
                FailedJobs.definition(trigger, failure.reason()),
                trigger.dataBytes());
    }

    public Mono<Void> delete(String key) {
        return store.delete(key);
    }

    public DocumentStore documents() {
        return store.documents();
    }
}
