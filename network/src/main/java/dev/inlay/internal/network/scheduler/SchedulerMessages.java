package dev.inlay.internal.network.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.ExtraFields;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobHandlers;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.JobTargetType;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequest;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import org.jspecify.annotations.Nullable;

/** Converts jobs to the messages of Dapr's scheduler and back. */
record SchedulerMessages(AppIdentity app) {

    JobMetadata metadata(JobTarget target) {
        return JobKeys.metadata(app, target);
    }

    static JobSpec job(NamedJob named) {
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
