package dev.inlay.internal.workflow;

import com.google.protobuf.StringValue;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskRouter;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Creates the events that clients send to workflows. Thread-safe. */
final class ClientEvents {

    private final String appId;
    private final TimeSource time;
    private final AtomicReference<Instant> lastEvent = new AtomicReference<>(Instant.MIN);

    ClientEvents(String appId, TimeSource time) {
        this.appId = appId;
        this.time = time;
    }

    /** Passes the event that begins the workflow to the sender, and returns the instance id. */
    Mono<String> start(CreateInstanceRequest request, Function<HistoryEvent, Mono<Void>> sender) {
        return Mono.defer(() -> {
            String id = InstanceIds.check(InstanceIds.orRandom(request.getInstanceId()));
            ExecutionStartedEvent.Builder start = ExecutionStartedEvent.newBuilder()
                    .setName(request.getName())
                    .putAllTags(request.getTagsMap())
                    .setInlayNeedsNewId(request.getEnforceUniqueInstanceId())
                    .setWorkflowInstance(WorkflowInstance.newBuilder()
                            .setInstanceId(id)
                            .setExecutionId(StringValue.of(RandomIds.uuid())));
            if (request.hasInput()) {
                start.setInput(request.getInput());
            }
            if (request.hasInlayRunCall()) {
                start.getInlayNotesBuilder().setRunCall(request.getInlayRunCall());
            }
            if (request.hasScheduledStartTimestamp()) {
                start.setScheduledStartTimestamp(request.getScheduledStartTimestamp());
            }
            if (request.hasParentTraceContext()) {
                start.setParentTraceContext(request.getParentTraceContext());
            }
            HistoryEvent event = newEvent()
                    .setRouter(TaskRouter.newBuilder().setSourceAppID(appId))
                    .setExecutionStarted(start)
                    .build();
            return sender.apply(event).thenReturn(id);
        });
    }

    /** A workflow recognizes a repetition by its timestamp, so each event has its own. */
    HistoryEvent.Builder newEvent() {
        return Events.at(lastEvent.updateAndGet(last -> {
            Instant now = time.now().plusNanos(ThreadLocalRandom.current().nextInt(1_000));
            // As between two tests in virtual time.
            boolean wasSetBack = now.plusMillis(500).isBefore(last);
            return now.isAfter(last) || wasSetBack ? now : last.plusNanos(1);
        }));
    }
}
