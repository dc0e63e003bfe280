package dev.inlay.internal.workflow;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * The activities whose worker has lost its stream, and can still reply: one that is stopping, or that was too busy to answer a ping. Without
 * that reply, an activity that blocks its worker would succeed and run again for ever. Not thread-safe.
 */
final class OrphanedActivities {

    private static final int MAX_ENTRIES = 5_000;

    private final BiConsumer<ActivityInvocation, ActivityResponse> delivery;

    /** The oldest first. */
    private final Map<Key, Orphan> orphans = new LinkedHashMap<>();

    private record Key(String instanceId, int taskId) {}

    private record Orphan(ActivityInvocation activity, String token) {}

    OrphanedActivities(BiConsumer<ActivityInvocation, ActivityResponse> delivery) {
        this.delivery = delivery;
    }

    /** @param token of its work item */
    void add(ActivityInvocation activity, String token) {
        HistoryEvent.Builder task = activity.task().toBuilder();
        task.getTaskScheduledBuilder().clearInput();
        ActivityInvocation small = new ActivityInvocation(
                activity.instanceId(), activity.generation(), activity.executionId(), task.build());
        Key key = new Key(activity.instanceId(), task.getEventId());
        orphans.remove(key);
        orphans.put(key, new Orphan(small, token));
        if (orphans.size() > MAX_ENTRIES) {
            orphans.remove(orphans.keySet().iterator().next());
        }
    }

    /** False if the reply is not that of an orphan. */
    boolean deliver(ActivityResponse reply) {
        Key key = new Key(reply.getInstanceId(), reply.getTaskId());
        Orphan orphan = orphans.get(key);
        if (orphan == null
                || !Events.agree(reply.getCompletionToken(), orphan.token())
                || UnknownNames.isIn(
                        reply, orphan.activity().task().getTaskScheduled().getName())) {
            return false;
        }
        orphans.remove(key);
        // An SDK that is stopping reports the activities that it interrupts as failed.
        if (!reply.hasFailureDetails()) {
            delivery.accept(orphan.activity(), reply);
        }
        return true;
    }
}
