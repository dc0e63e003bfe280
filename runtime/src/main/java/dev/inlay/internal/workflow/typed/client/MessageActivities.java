package dev.inlay.internal.workflow.typed.client;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.StringValue;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.Workflows;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.activity.Attempt;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import java.time.Instant;
import java.util.Base64;
import reactor.core.publisher.Mono;

/**
 * The activities by which a workflow signals or starts another one. Each attempt sends the same event, so the receiver recognizes a repetition.
 * Both return why the receiver has refused, or an empty text: as a failure, a refusal would be retried for ever in a compensation.
 */
@Activities
public class MessageActivities {

    public static final ActivityMethod SIGNAL = ActivityMethod.named(MessageActivities.class, "signal");
    public static final ActivityMethod START = ActivityMethod.named(MessageActivities.class, "start");

    /** For a child whose start is under way, which takes a few minutes of back-off. */
    private static final int ATTEMPTS_FOR_CHILD = 12;

    private final LazyWorkflows block;
    private final Deliveries deliveries;
    private final SignalCheck signals;

    public MessageActivities(Deliveries deliveries, SignalCheck signals) {
        this.signals = signals;
        this.block = deliveries.block();
        this.deliveries = deliveries;
    }

    /** @param event an {@link EventRaisedEvent} in Base64 */
    @Activity(
            value = WorkflowClass.RESERVED_PREFIX + "signal-workflow",
            attempts = Activity.UNLIMITED,
            backoff = "100ms")
    public Mono<String> signal(String id, String event, String time, boolean isChild)
            throws InvalidProtocolBufferException {
        ActivityContext attempt = Attempt.current();
        EventRaisedEvent.Builder signal =
                EventRaisedEvent.parseFrom(Base64.getDecoder().decode(event)).toBuilder();
        signal.getInlayCallBuilder().setCallId(attempt.idempotencyKey());
        // Stored fingerprints of signals have this time, so a repeated attempt must derive the same one.
        Instant distinct = Instant.parse(time)
                .plusNanos(Math.floorMod(attempt.idempotencyKey().hashCode(), 1_000_000));
        Mono<Void> sent = signals.of(block.engine().client(), id, signal.build())
                .then(deliveries.sendAtOnce(
                        id, Events.at(distinct).setEventRaised(signal).build()));
        boolean mayBeStarting = isChild && attempt.attempt() < ATTEMPTS_FOR_CHILD;
        return refusalOf(
                id,
                signal.getInput(),
                sent.onErrorMap(
                        error -> mayBeStarting && Refusal.of(error) == Refusal.NOT_FOUND,
                        absent -> new IllegalStateException("the child '" + id + "' has not started yet")));
    }

    /** @param request a {@link CreateInstanceRequest} in Base64 */
    @Activity(value = WorkflowClass.RESERVED_PREFIX + "start-workflow", attempts = Activity.UNLIMITED)
    public Mono<String> start(String id, String request, String time, long timeoutMillis, boolean toleratesExisting)
            throws InvalidProtocolBufferException {
        StringValue executionId = StringValue.of(Attempt.current().idempotencyKey());
        String context = Attempt.current().storedContext();
        CreateInstanceRequest creation =
                CreateInstanceRequest.parseFrom(Base64.getDecoder().decode(request));
        Workflows workflows = block.engine().client();
        Mono<String> sent = workflows.start(creation, event -> {
            HistoryEvent.Builder start =
                    CallEvents.withTimeout(event, timeoutMillis).setTimestamp(Events.timestamp(Instant.parse(time)));
            start.getExecutionStartedBuilder()
                    .setInlayContext(context)
                    .getWorkflowInstanceBuilder()
                    .setExecutionId(executionId);
            return workflows.send(id, start.build());
        });
        return refusalOf(
                id,
                creation.getInput(),
                sent.onErrorComplete(error -> toleratesExisting && Refusal.of(error) == Refusal.EXISTS));
    }

    private Mono<String> refusalOf(String id, StringValue input, Mono<?> call) {
        return Mono.fromRunnable(() -> Recorder.checkSize(input, block.context().maxBodySize() / 2))
                .then(call)
                .thenReturn("")
                .onErrorResume(
                        Deliveries::isFinal, refusal -> Mono.just(Failures.messageOf(CallFailures.of(id, refusal))));
    }
}
