package dev.inlay.brokers.cluster;

import com.google.protobuf.StringValue;
import dev.inlay.formats.Replay;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.protocol.internal.workflow.ActivityRequest;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.GetWorkItemsRequest;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc;
import dev.inlay.protocol.internal.workflow.WorkItem;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import reactor.core.Disposable;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** The worker of one instance, with the code of {@link LoadWorkflow}. It reconnects, but never repeats a reply. Thread-safe. */
final class LoadWorker implements AutoCloseable {

    private static final int MAX_HELD = 10;

    private final Channel channel;
    private final int instance;
    private final ActivityLog log;
    private final Disposable stream;
    private final List<ActivityResponse> held = new ArrayList<>();
    private boolean isHolding;

    LoadWorker(Channel channel, int instance, ActivityLog log) {
        this.channel = channel;
        this.instance = instance;
        this.log = log;
        this.stream = ReactiveCalls.stream(
                        channel,
                        TaskHubSidecarServiceGrpc.getGetWorkItemsMethod(),
                        GetWorkItemsRequest.getDefaultInstance())
                .retryWhen(
                        Retry.fixedDelay(Long.MAX_VALUE, Duration.ofMillis(200)).scheduler(Schedulers.boundedElastic()))
                .subscribe(this::run);
    }

    private void run(WorkItem item) {
        if (item.hasWorkflowRequest()) {
            log.sawHistory(item.getWorkflowRequest().getPastEventsList());
            reply(TaskHubSidecarServiceGrpc.getCompleteWorkflowTaskMethod(), Replay.answer(item, LoadWorkflow::run));
            return;
        }
        ActivityRequest activity = item.getActivityRequest();
        String result = activity.getName() + "(" + activity.getInput().getValue() + ")";
        log.ran(result, instance);
        finish(ActivityResponse.newBuilder()
                .setInstanceId(activity.getWorkflowInstance().getInstanceId())
                .setTaskId(activity.getTaskId())
                .setCompletionToken(item.getCompletionToken())
                .setResult(StringValue.of(result))
                .build());
    }

    private synchronized void finish(ActivityResponse response) {
        if (isHolding && held.size() < MAX_HELD) {
            held.add(response);
        } else {
            reply(TaskHubSidecarServiceGrpc.getCompleteActivityTaskMethod(), response);
        }
    }

    private <Q> void reply(MethodDescriptor<Q, ?> method, Q response) {
        ReactiveCalls.unary(channel, method, response).onErrorComplete().subscribe();
    }

    /** The next activities do not end until {@link #release()}. */
    synchronized void hold() {
        isHolding = true;
    }

    /** The results of the activities that have not ended. */
    synchronized List<String> held() {
        return held.stream().map(response -> response.getResult().getValue()).toList();
    }

    synchronized void release() {
        isHolding = false;
        held.forEach(this::finish);
        held.clear();
    }

    @Override
    public void close() {
        stream.dispose();
    }
}
