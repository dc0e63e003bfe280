package dev.inlay.internal.workflow;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Applies the limits of concurrency, and that of the size of an activity's result. */
final class LimitedWorker implements Worker {

    /** Without a setting. Dapr has no limit, but further activities are better off in other instances. */
    private static final int DEFAULT_ACTIVITY_SLOTS = 1_000;

    /** For the event and the call around a result. */
    private static final int ENVELOPE = 4 << 10;

    private final Worker worker;
    private final int maxBodySize;
    private final Limits workflows;
    private final Limits activities;

    /** Work waits in its instance first, so that each instance asks for no more permits than the limit has. */
    private static final class Limit {

        private final String name;
        private final int shared;
        private final @Nullable Limiter here;
        private final Permits permits;

        /**
         * @param own for this instance; 0 for none
         * @param shared for all instances together; 0 for none
         */
        Limit(String name, int own, int shared, Permits permits, TimeSource time) {
            int limit = lower(own, shared);
            this.name = name;
            this.shared = shared;
            this.here = limit == 0 ? null : new Limiter(name, limit, QueueLimit.STANDARD, time.detachedScheduler());
            this.permits = permits;
        }

        <T> Mono<T> run(long bytes, Mono<T> task) {
            return here == null ? task : here.run(bytes, shared == 0 ? task : permits.run(name, shared, task));
        }
    }

    private static final class Limits {

        private final Limit all;
        private final Map<String, Limit> byName = new HashMap<>();

        Limits(String kind, int own, int shared, Map<String, Integer> named, Permits permits, TimeSource time) {
            all = new Limit(kind, own, shared, permits, time);
            named.forEach((name, each) -> byName.put(name, new Limit(kind + " " + name, 0, each, permits, time)));
        }

        boolean applyTo(String name) {
            return all.here != null || byName.containsKey(name);
        }

        /** The permit of the name comes first, so that what waits for it does not hold up other names. */
        <T> Mono<T> run(String name, long bytes, Mono<T> task) {
            Limit named = byName.get(name);
            return named == null ? all.run(bytes, task) : named.run(bytes, all.run(bytes, task));
        }
    }

    LimitedWorker(Worker worker, WorkflowSettings settings, Permits permits, int maxBodySize, TimeSource time) {
        GlobalLimits global = settings.globalLimits();
        this.worker = worker;
        this.maxBodySize = maxBodySize;
        this.workflows = new Limits(
                "workflows", settings.maxWorkflows(), global.workflows(), global.workflowsByName(), permits, time);
        this.activities = new Limits(
                "activities", settings.maxActivities(), global.activities(), global.activitiesByName(), permits, time);
    }

    /** 0 stands for no limit. */
    private static int lower(int one, int other) {
        return one == 0 || other == 0 ? one + other : Math.min(one, other);
    }

    private static int maxActivities(WorkflowSettings settings) {
        return lower(settings.maxActivities(), settings.globalLimits().activities());
    }

    /** How many activities an instance takes for itself. */
    static int activitySlots(WorkflowSettings settings) {
        return maxActivities(settings) == 0 ? DEFAULT_ACTIVITY_SLOTS : maxActivities(settings);
    }

    @Override
    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        String name = workflowTask.run().name();
        // The history may change while the workflow task waits.
        return workflows.applyTo(name)
                ? workflows.run(name, 0, worker.run(workflowTask.copy()))
                : worker.run(workflowTask);
    }

    @Override
    public Mono<ActivityResponse> run(ActivityInvocation activity) {
        return activities
                .run(
                        activity.task().getTaskScheduled().getName(),
                        activity.task().getSerializedSize(),
                        worker.run(activity))
                .map(this::checkSize);
    }

    /** Such a result could not be passed to another instance, nor to the workflow's code. */
    ActivityResponse checkSize(ActivityResponse reply) {
        int size = reply.getSerializedSize();
        return size <= maxBodySize - Math.min(ENVELOPE, maxBodySize / 20)
                ? reply
                : reply.toBuilder()
                        .clearResult()
                        .setFailureDetails(tooLarge(size, maxBodySize))
                        .build();
    }

    static TaskFailureDetails tooLarge(long size, int maxBodySize) {
        return Events.failure(
                "PayloadTooLarge",
                "the result of the activity has " + size + " bytes, and does not fit the max body size of "
                        + maxBodySize
                        + " bytes (cure: store it elsewhere and return its key; increase --max-body-size or"
                        + " inlay.max-body-size)");
    }
}
