package dev.inlay.internal.job.store.local;

import com.google.protobuf.Any;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import org.jspecify.annotations.Nullable;

/** Converts between the jobs of a {@link LocalJobStore} and the messages that a {@link JobStore} takes and returns. */
record LocalJobMessages(AppIdentity app) {

    /** @param data null for none */
    static JobSpec job(Trigger trigger, @Nullable Any data) {
        NamedJob named = trigger.job();
        return JobMessages.read(
                JobKeys.jobKey(named.getName(), named.getMetadata()),
                data == null
                        ? named.getJob()
                        : named.getJob().toBuilder().setData(data).build());
    }

    /** With its data, which are not copied. */
    NamedJob named(JobSpec job) {
        return NamedJob.newBuilder()
                .setName(job.key().name())
                .setMetadata(JobKeys.metadata(app, job.key().target()))
                .setJob(JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder()))
                .build();
    }

    Trigger trigger(String key, long generation, JobProgress progress) {
        JobSpec job = progress.job().job();
        NamedJob.Builder named = named(job).toBuilder();
        int dataBytes = named.getJob().getData().getSerializedSize();
        named.getJobBuilder().clearData();
        named.setMetadata(JobKeys.withConcurrencyKey(
                named.getMetadata(),
                EnvelopeCodec.decodeBeginning(job.data().type()).concurrencyKey()));
        QueueTarget target = job.key().target() instanceof JobTarget.Actor actor
                ? new QueueTarget.ActorType(app.namespaceOrDefault(), actor.type())
                : new QueueTarget.Application(app.namespaceOrDefault(), app.appId());
        return new Trigger(key, generation, target, progress.progress(), named.build(), dataBytes);
    }
}
