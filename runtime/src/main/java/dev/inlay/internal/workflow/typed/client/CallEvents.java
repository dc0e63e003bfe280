package dev.inlay.internal.workflow.typed.client;

import com.google.protobuf.StringValue;
import dev.inlay.internal.call.ContextText;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.workflow.Workflows;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.executor.Flow;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RunCall;
import dev.inlay.workflow.StartOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Turns the recorded calls of a workflow's methods into the requests and events of the engine. */
public final class CallEvents {

    private CallEvents() {}

    /** @param sender gets the event that starts the workflow */
    static Mono<String> start(
            StoredContext stored,
            Workflows workflows,
            String id,
            StartOptions options,
            Recorder.Call run,
            Function<HistoryEvent, Mono<Void>> sender) {
        CreateInstanceRequest request = request(id, options, run);
        return Mono.deferContextual(caller -> {
            String context = ContextText.write(stored.capture(caller));
            return workflows.start(request, event -> {
                HistoryEvent.Builder start = withTimeout(event, timeoutMillis(options));
                start.getExecutionStartedBuilder().setInlayContext(context);
                return sender.apply(start.build());
            });
        });
    }

    /** 0 for none. */
    public static long timeoutMillis(StartOptions options) {
        Duration timeout = options.timeout();
        return timeout == null ? 0 : timeout.toMillis();
    }

    static HistoryEvent.Builder withTimeout(HistoryEvent start, long millis) {
        HistoryEvent.Builder limited = start.toBuilder();
        if (millis > 0) {
            limited.getExecutionStartedBuilder().getInlayNotesBuilder().setTimeoutMillis(millis);
        }
        return limited;
    }

    public static CreateInstanceRequest request(String id, StartOptions options, Recorder.Call call) {
        Instant startTime = options.startTime();
        String problem = startTime != null && !Events.isInRange(startTime)
                ? "the start time is out of range (expected: the years 1 to 9999)"
                : Flow.problemOf(options.tags());
        if (problem != null) {
            throw Refusal.INVALID.exception(problem + ": ", null);
        }
        CreateInstanceRequest.Builder request = CreateInstanceRequest.newBuilder()
                .setInstanceId(id)
                .setEnforceUniqueInstanceId(!options.replacesEnded())
                .setName(call.type().name())
                .setInlayRunCall(runCall(call.type(), call.stamp()))
                .putAllTags(options.tags());
        if (!call.input().isEmpty()) {
            request.setInput(StringValue.of(call.input()));
        }
        return (startTime == null ? request : request.setScheduledStartTimestamp(Events.timestamp(startTime))).build();
    }

    public static RunCall runCall(WorkflowClass type, String stamp) {
        return RunCall.newBuilder()
                .setVersion(type.version())
                .setStamp(stamp)
                .addAllFormerNames(type.storedName().former())
                .build();
    }

    public static EventRaisedEvent event(Recorder.Call call, String updateId) {
        EventRaisedEvent.Builder event =
                EventRaisedEvent.newBuilder().setName(call.handler().name());
        event.getInlayCallBuilder()
                .setWorkflow(call.type().name())
                .setVersion(call.type().version())
                .addAllFormerWorkflows(call.type().storedName().former())
                .setStamp(call.stamp())
                .setUpdateId(updateId);
        return (call.input().isEmpty() ? event : event.setInput(StringValue.of(call.input()))).build();
    }
}
