package dev.inlay.workflow.internal;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Episode;
import dev.inlay.workflow.internal.core.Events;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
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

    private static final class Limits {

        private final @Nullable Limiter all;
        private final Map<String, Limiter> byName = new HashMap<>();

        Limits(String kind, int limit, Map<String, Integer> named, TimeSource time) {
            all = limit == 0 ? null : new Limiter(kind, limit, QueueLimit.STANDARD, time.detachedScheduler());
            named.forEach((name, each) ->
                    byName.put(name, new Limiter(name, each, QueueLimit.STANDARD, time.detachedScheduler())));
        }

        boolean applyTo(String name) {
            return all != null || byName.containsKey(name);
        }

        /** The permit of the name comes first, so that what waits for it does not hold up other names. */
        <T> Mono<T> run(String name, long bytes, Mono<T> task) {
            Mono<T> limited = all == null ? task : all.run(bytes, task);
            Limiter named = byName.get(name);
            return named == null ? limited : named.run(bytes, limited);
        }
    }

    LimitedWorker(Worker worker, WorkflowSettings settings, int maxBodySize, TimeSource time) {
        GlobalLimits global = settings.globalLimits();
        this.worker = worker;
        this.maxBodySize = maxBodySize;
        this.workflows = new Limits(
                "workflows", lower(settings.maxWorkflows(), global.workflows()), global.workflowsByName(), time);
        this.activities = new Limits("activities", maxActivities(settings), global.activitiesByName(), time);
        if (!global.equals(GlobalLimits.NONE)) {
            LoggerFactory.getLogger("dapr.runtime.wfengine")
                    .warn(
                            "The Configuration's global and per-name concurrency limits of workflows apply to each instance,"
                                    + " not to all instances together as in Dapr (cure: divide them by the number of instances)");
        }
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
    public Mono<WorkflowResponse> run(Episode episode) {
        String name = episode.run().name();
        // The history may change while the episode waits.
        return workflows.applyTo(name)
                ? workflows.run(
                        name, 0, worker.run(new Episode(episode.run(), List.copyOf(episode.past()), episode.added())))
                : worker.run(episode);
    }

    @Override
    public Mono<ActivityResponse> run(Activity activity) {
        return activities
                .run(
                        activity.task().getTaskScheduled().getName(),
                        activity.task().getSerializedSize(),
                        worker.run(activity))
                .map(this::checkSize);
    }

    /** Such a result could not be passed to another instance, nor to the workflow's code. */
    private ActivityResponse checkSize(ActivityResponse reply) {
        int size = reply.getSerializedSize();
        return size <= maxBodySize - Math.min(ENVELOPE, maxBodySize / 20)
                ? reply
                : reply.toBuilder()
                        .clearResult()
                        .setFailureDetails(Events.failure(
                                "PayloadTooLarge",
                                "the result of the activity has " + size
                                        + " bytes, and does not fit the max body size of "
                                        + maxBodySize + " bytes (cure: store it elsewhere and return its key; increase"
                                        + " --max-body-size or inlay.max-body-size)"))
                        .build();
    }
}
