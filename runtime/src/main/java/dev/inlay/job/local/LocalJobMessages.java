package dev.inlay.job.local;

import com.google.protobuf.Any;
import dev.inlay.app.JobMessages;
import dev.inlay.component.AppIdentity;
import dev.inlay.job.internal.run.TaskData;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobTarget;
import org.jspecify.annotations.Nullable;

/** Converts between the jobs of a {@link LocalJobStore} and the messages that a {@link JobStore} takes and returns. */
record LocalJobMessages(AppIdentity app) {

    /** @param data null for none */
    static Job job(Trigger trigger, @Nullable Any data) {
        NamedJob named = trigger.job();
        return JobMessages.read(
                JobKeys.jobKey(named.getName(), named.getMetadata()),
                data == null
                        ? named.getJob()
                        : named.getJob().toBuilder().setData(data).build());
    }

    /** With its data, which are not copied. */
    NamedJob named(Job job) {
        return NamedJob.newBuilder()
                .setName(job.key().name())
                .setMetadata(JobKeys.metadata(app, job.key().target()))
                .setJob(JobMessages.write(job, dev.inlay.protocol.internal.scheduler.Job.newBuilder()))
                .build();
    }

    Trigger trigger(String key, long generation, JobProgress progress) {
        Job job = progress.job().job();
        NamedJob.Builder named = named(job).toBuilder();
        int dataBytes = named.getJob().getData().getSerializedSize();
        named.getJobBuilder().clearData();
        named.setMetadata(JobKeys.withConcurrencyKey(
                named.getMetadata(), TaskData.concurrencyKeyOf(job.data().type())));
        String target = job.key().target() instanceof JobTarget.Actor actor
                ? JobKeys.actorTarget(app.namespaceOrDefault(), actor.type())
                : JobKeys.appTarget(app.namespaceOrDefault(), app.appId());
        return new Trigger(key, generation, target, progress.progress(), named.build(), dataBytes);
    }
}
