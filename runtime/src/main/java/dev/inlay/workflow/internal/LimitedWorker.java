package dev.inlay.workflow.internal;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Episode;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Applies the limits of concurrency. */
final class LimitedWorker implements Worker {

    /** Without a setting. Dapr has no limit, but further activities are better off in other instances. */
    private static final int DEFAULT_ACTIVITY_SLOTS = 1_000;

    private final Worker worker;
    private final @Nullable Limiter workflows;
    private final @Nullable Limiter activities;

    LimitedWorker(Worker worker, WorkflowSettings settings, TimeSource time) {
        this.worker = worker;
        this.workflows = limiter("workflows", settings.maxWorkflows(), time);
        this.activities = limiter("activities", settings.maxActivities(), time);
    }

    private static @Nullable Limiter limiter(String name, int limit, TimeSource time) {
        return limit == 0 ? null : new Limiter(name, limit, QueueLimit.STANDARD, time.detachedScheduler());
    }

    /** How many activities an instance takes for itself. */
    static int activitySlots(WorkflowSettings settings) {
        return settings.maxActivities() == 0 ? DEFAULT_ACTIVITY_SLOTS : settings.maxActivities();
    }

    @Override
    public Mono<WorkflowResponse> run(Episode episode) {
        // The history may change while the episode waits.
        return workflows == null
                ? worker.run(episode)
                : workflows.run(
                        0, worker.run(new Episode(episode.run(), List.copyOf(episode.past()), episode.added())));
    }

    @Override
    public Mono<ActivityResponse> run(Activity activity) {
        return activities == null
                ? worker.run(activity)
                : activities.run(activity.task().getSerializedSize(), worker.run(activity));
    }
}
