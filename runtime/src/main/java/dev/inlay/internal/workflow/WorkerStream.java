package dev.inlay.internal.workflow;

import com.google.protobuf.StringValue;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.protocol.internal.workflow.ActivityRequest;
import dev.inlay.protocol.internal.workflow.HealthPing;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import dev.inlay.protocol.internal.workflow.WorkflowRequest;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import reactor.core.publisher.FluxSink;

/**
 * The stream of one worker of an SDK. A worker that caches histories gets only the events that its cache lacks. If the worker has evicted
 * a history, the worker fetches that history again. Not thread-safe.
 */
final class WorkerStream {

    /** An entry takes less than 1 KB. Further workflows get their whole histories. */
    private static final int MAX_CACHED_HISTORIES = 10_000;

    private static final WorkItem PING =
            WorkItem.newBuilder().setHealthPing(HealthPing.getDefaultInstance()).build();

    private final FluxSink<WorkItem> sink;
    private final boolean cachesHistories;

    /** By instance id, the least recently used first. */
    private final Map<String, CachedPrefix> cached = new LinkedHashMap<>();

    /**
     * The beginning of a history. A rerun has the execution id of its source, so the last event is compared, too.
     *
     * @param lastEvent its hash code
     */
    private record CachedPrefix(String executionId, int length, int lastEvent) {

        static CachedPrefix of(WorkflowTask step, int length) {
            return new CachedPrefix(
                    step.run().executionId(),
                    length,
                    step.past().get(length - 1).hashCode());
        }

        boolean begins(WorkflowTask step) {
            return length <= step.past().size() && equals(of(step, length));
        }
    }

    WorkerStream(FluxSink<WorkItem> sink, boolean cachesHistories) {
        this.sink = sink;
        this.cachesHistories = cachesHistories;
    }

    boolean hasDemand() {
        return sink.requestedFromDownstream() > 0;
    }

    boolean hasHistoryOf(String instanceId) {
        return cached.containsKey(instanceId);
    }

    void send(WorkflowTask step, String token) {
        WorkflowGeneration run = step.run();
        WorkflowRequest.Builder request = WorkflowRequest.newBuilder()
                .setInstanceId(run.instanceId())
                .setExecutionId(StringValue.of(run.executionId()))
                .addAllNewEvents(step.added());
        // Until the reply, the content of the worker's cache is not known.
        CachedPrefix prefix = cached.remove(run.instanceId());
        int omitted = prefix != null && prefix.begins(step) ? prefix.length() : 0;
        if (omitted > 0) {
            request.getCachedHistoryBuilder().setEventCount(omitted);
        }
        request.addAllPastEvents(step.past().subList(omitted, step.past().size()));
        sink.next(WorkItem.newBuilder()
                .setCompletionToken(token)
                .setWorkflowRequest(request)
                .build());
    }

    void send(ActivityInvocation activity, String token) {
        TaskScheduledEvent task = activity.task().getTaskScheduled();
        ActivityRequest.Builder request = ActivityRequest.newBuilder()
                .setName(task.getName())
                .setWorkflowInstance(WorkflowInstance.newBuilder().setInstanceId(activity.instanceId()))
                .setTaskId(activity.task().getEventId())
                .setTaskExecutionId(task.getTaskExecutionId());
        if (task.hasVersion()) {
            request.setVersion(task.getVersion());
        }
        if (task.hasInput()) {
            request.setInput(task.getInput());
        }
        if (task.hasParentTraceContext()) {
            request.setParentTraceContext(task.getParentTraceContext());
        }
        sink.next(WorkItem.newBuilder()
                .setCompletionToken(token)
                .setActivityRequest(request)
                .build());
    }

    /** A worker caches the past events of a step, unless the step ends the run. */
    void replied(WorkflowTask step, WorkflowResponse response) {
        if (!cachesHistories
                || step.past().isEmpty()
                || response.getActionsList().stream().anyMatch(WorkflowAction::hasCompleteWorkflow)) {
            return;
        }
        cached.put(step.run().instanceId(), CachedPrefix.of(step, step.past().size()));
        if (cached.size() > MAX_CACHED_HISTORIES) {
            cached.remove(cached.keySet().iterator().next());
        }
    }

    void forgetHistoryOf(String instanceId) {
        cached.remove(instanceId);
    }

    void ping() {
        if (hasDemand()) {
            sink.next(PING);
        }
    }

    void complete() {
        sink.complete();
    }
}
