package dev.inlay.job.remote;

import dev.inlay.app.JobMessages;
import dev.inlay.component.AppIdentity;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.remote.internal.ExtraFields;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.JobTargetType;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import dev.inlay.scheduler.DueJob;
import dev.inlay.scheduler.Job;
import dev.inlay.scheduler.JobHandlers;
import dev.inlay.scheduler.JobTarget;
import org.jspecify.annotations.Nullable;

/** Converts jobs to the messages of Dapr's scheduler and back. */
record SchedulerMessages(AppIdentity app) {

    JobMetadata metadata(JobTarget target) {
        return JobKeys.metadata(app, target);
    }

    static Job job(NamedJob named) {
        return JobMessages.read(JobKeys.jobKey(named.getName(), named.getMetadata()), named.getJob());
    }

    static DueJob dueJob(WatchJobsResponse response) {
        return new DueJob(
                JobKeys.jobKey(response.getName(), response.getMetadata()),
                JobMessages.data(response.getData()),
                ExtraFields.isRetry(response));
    }

    /** The first message of a stream of due jobs; null if none are accepted. */
    @Nullable WatchJobsRequest initial(JobHandlers handlers) {
        WatchJobsRequestInitial.Builder initial =
                WatchJobsRequestInitial.newBuilder().setAppId(app.appId()).setNamespace(app.namespaceOrDefault());
        if (handlers.acceptsJobs()) {
            initial.addAcceptJobTypes(JobTargetType.JOB_TARGET_TYPE_JOB);
        }
        if (!handlers.actorTypes().isEmpty()) {
            initial.addAcceptJobTypes(JobTargetType.JOB_TARGET_TYPE_ACTOR_REMINDER);
            handlers.actorTypes().stream().sorted().forEach(initial::addActorTypes);
        }
        return initial.getAcceptJobTypesCount() == 0
                ? null
                : WatchJobsRequest.newBuilder().setInitial(initial).build();
    }
}
