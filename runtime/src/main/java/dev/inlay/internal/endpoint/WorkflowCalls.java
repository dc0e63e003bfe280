package dev.inlay.internal.endpoint;

import com.google.protobuf.ByteString;
import com.google.protobuf.StringValue;
import com.google.protobuf.Timestamp;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.WorkflowError;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.WorkflowOperations;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.protocol.internal.api.DaprWorkflowProtos.GetWorkflowResponse;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * The calls that the HTTP API and the gRPC service {@code Dapr} have for workflows, with Dapr's checks and errors. A change completes when
 * it is stored, before the workflow has seen it.
 */
public final class WorkflowCalls {

    private static final int MAX_ID_BYTES = 64;
    private static final String PROPERTY = "dapr.workflow.";

    private final LazyWorkflows block;
    private final String appId;

    /** @param appId empty for this application */
    public WorkflowCalls(LazyWorkflows block, String appId) {
        this.block = block;
        this.appId = appId;
    }

    /**
     * Returns the instance id.
     *
     * @param instanceId empty for a random one
     */
    public Mono<String> start(String name, String instanceId, ByteString input, Map<String, String> options) {
        return Mono.defer(() -> {
            WorkflowOperations workflows = block.engine().client().of(appId);
            checkNewId(instanceId);
            if (name.isEmpty()) {
                throw InlayException.of(WorkflowError.NAME_MISSING);
            }
            CreateInstanceRequest.Builder request = CreateInstanceRequest.newBuilder()
                    .setName(name)
                    .setInstanceId(instanceId)
                    .setInput(text(input, "the input of a workflow"));
            String startTime = options.get(PROPERTY + "start_time");
            if (startTime != null) {
                request.setScheduledStartTimestamp(startTime(name, startTime));
            }
            return workflows.start(request.build()).onErrorMap(error -> failure(WorkflowError.START, name, error));
        });
    }

    private static void checkNewId(String id) {
        if (id.getBytes(StandardCharsets.UTF_8).length > MAX_ID_BYTES) {
            throw InlayException.of(WorkflowError.INSTANCE_ID_TOO_LONG, MAX_ID_BYTES);
        } else if (!id.codePoints().allMatch(c -> Character.isLetterOrDigit(c) || c == '-' || c == '_')) {
            throw InlayException.of(WorkflowError.INSTANCE_ID_INVALID, id);
        }
    }

    private static Timestamp startTime(String name, String text) {
        Instant time;
        try {
            time = OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeParseException e) {
            throw invalidStartTime(name);
        }
        if (!Events.isInRange(time)) {
            throw invalidStartTime(name);
        }
        return Events.timestamp(time);
    }

    private static InlayException invalidStartTime(String name) {
        return InlayException.of(
                WorkflowError.START, name, "start times must be in RFC3339 format (e.g. \"2009-11-10T23:00:00Z\")");
    }

    /** A history holds payloads as strings, so other bytes would be changed. */
    private static StringValue text(ByteString payload, String what) {
        if (!payload.isValidUtf8()) {
            throw InlayException.of(
                    CommonError.BAD_REQUEST, what + " is not UTF-8 (cure: send JSON, with binary data in Base64)");
        }
        return StringValue.of(payload.toStringUtf8());
    }

    /** Empty if there is no such workflow. */
    public Mono<GetWorkflowResponse> get(String instanceId) {
        return call(instanceId, WorkflowError.GET, workflows -> workflows.status(instanceId))
                .flatMap(status -> (appId.isEmpty() ? block.engine().stuckReasonOf(status) : Mono.<String>empty())
                        .map(reason -> describe(status).toBuilder()
                                .putProperties("inlay.workflow.stuck", reason)
                                .build())
                        .switchIfEmpty(Mono.fromSupplier(() -> describe(status))));
    }

    private static GetWorkflowResponse describe(WorkflowMetadata status) {
        GetWorkflowResponse.Builder response = GetWorkflowResponse.newBuilder()
                .setInstanceId(status.getInstanceId())
                .setWorkflowName(status.getName())
                .setCreatedAt(status.getCreatedAt())
                .setLastUpdatedAt(status.getLastUpdatedAt())
                .setRuntimeStatus(Events.nameOf(status.getRuntimeStatus()));
        if (status.hasCustomStatus()) {
            response.putProperties(
                    PROPERTY + "custom_status", status.getCustomStatus().getValue());
        }
        if (status.hasInput()) {
            response.putProperties(PROPERTY + "input", status.getInput().getValue());
        }
        if (status.hasOutput()) {
            response.putProperties(PROPERTY + "output", status.getOutput().getValue());
        }
        if (status.hasFailureDetails()) {
            TaskFailureDetails failure = status.getFailureDetails();
            response.putProperties(PROPERTY + "failure.error_type", failure.getErrorType());
            response.putProperties(PROPERTY + "failure.error_message", failure.getErrorMessage());
            if (failure.hasStackTrace()) {
                response.putProperties(
                        PROPERTY + "failure.stack_trace",
                        failure.getStackTrace().getValue());
            }
        }
        return response.build();
    }

    public Mono<Void> raise(String instanceId, String name, ByteString data) {
        return call(instanceId, WorkflowError.RAISE_EVENT, workflows -> {
            if (name.isEmpty()) {
                throw InlayException.of(WorkflowError.EVENT_NAME_MISSING);
            }
            EventRaisedEvent.Builder event = EventRaisedEvent.newBuilder().setName(name);
            if (!data.isEmpty()) {
                event.setInput(text(data, "the data of an event"));
            }
            return workflows.raise(instanceId, event.build());
        });
    }

    public Mono<Void> pause(String instanceId) {
        return call(
                instanceId,
                WorkflowError.PAUSE,
                workflows -> workflows.suspend(instanceId, ExecutionSuspendedEvent.getDefaultInstance()));
    }

    public Mono<Void> resume(String instanceId) {
        return call(
                instanceId,
                WorkflowError.RESUME,
                workflows -> workflows.resume(instanceId, ExecutionResumedEvent.getDefaultInstance()));
    }

    /** Terminates the children, too. */
    public Mono<Void> terminate(String instanceId) {
        ExecutionTerminatedEvent event =
                ExecutionTerminatedEvent.newBuilder().setRecurse(true).build();
        return call(instanceId, WorkflowError.TERMINATE, workflows -> workflows.terminate(instanceId, event));
    }

    /** Deletes the children, too. */
    public Mono<Void> purge(String instanceId) {
        return call(instanceId, WorkflowError.PURGE, workflows -> workflows.purge(instanceId, true, false))
                .then();
    }

    /** @param call what it throws reaches the caller unchanged; the errors of its result get the code */
    private <T> Mono<T> call(String instanceId, WorkflowError code, Function<WorkflowOperations, Mono<T>> call) {
        return Mono.defer(() -> {
            WorkflowOperations workflows = block.engine().client().of(appId);
            if (instanceId.isEmpty()) {
                throw InlayException.of(WorkflowError.INSTANCE_ID_MISSING);
            }
            return call.apply(workflows).onErrorMap(error -> failure(code, instanceId, error));
        });
    }

    /** Dapr has a status for an unknown instance in only two calls, and SDKs rely on the errors of the others. */
    private static InlayException failure(WorkflowError code, String subject, Throwable cause) {
        boolean hasNotFound = code == WorkflowError.TERMINATE || code == WorkflowError.PURGE;
        return hasNotFound && Refusal.of(cause) == Refusal.NOT_FOUND
                ? InlayException.of(WorkflowError.INSTANCE_NOT_FOUND, subject)
                : new InlayException(code, code.text(subject, Refusal.messageOf(cause)), cause);
    }
}
