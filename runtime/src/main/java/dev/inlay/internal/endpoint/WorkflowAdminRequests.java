package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.google.protobuf.StringValue;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionResumedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionSuspendedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionTerminatedEvent;
import dev.inlay.protocol.internal.workflow.MethodCall;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Reads the bodies for {@link WorkflowAdminEndpoints}: JSON objects, or nothing. Payloads are strings, as in a history. */
final class WorkflowAdminRequests {

    record Purge(boolean isForced, boolean isRecursive) {}

    /** Reads the value at the parser's position, which is not {@code null}. */
    private interface Field {
        void read(JsonParser json, String name) throws IOException;
    }

    private WorkflowAdminRequests() {}

    static CreateInstanceRequest start(byte[] body) {
        CreateInstanceRequest.Builder request = CreateInstanceRequest.newBuilder();
        read(
                body,
                Map.of(
                        "name", text(request::setName),
                        "instanceId", text(request::setInstanceId),
                        "input", payload(request::setInput),
                        "startTime", text(time -> request.setScheduledStartTimestamp(Events.timestamp(time(time)))),
                        "tags", (json, name) -> request.putAllTags(RequestBodies.strings(json, name))));
        if (request.getName().isEmpty()) {
            throw InlayException.of(CommonError.BAD_REQUEST, "name is missing (expected: the name of a workflow)");
        }
        return request.build();
    }

    static ExecutionSuspendedEvent suspend(byte[] body) {
        ExecutionSuspendedEvent.Builder event = ExecutionSuspendedEvent.newBuilder();
        read(body, Map.of("reason", payload(event::setInput)));
        return event.build();
    }

    static ExecutionResumedEvent resume(byte[] body) {
        ExecutionResumedEvent.Builder event = ExecutionResumedEvent.newBuilder();
        read(body, Map.of("reason", payload(event::setInput)));
        return event.build();
    }

    /** The event of {@code WorkflowClient.cancel}. As the call of a method, it is refused after the end, and waits during a stall. */
    static EventRaisedEvent cancel(byte[] body) {
        read(body, Map.of());
        return EventRaisedEvent.newBuilder()
                .setName("inlay.cancel")
                .setInlayCall(MethodCall.getDefaultInstance())
                .build();
    }

    static ExecutionTerminatedEvent terminate(byte[] body) {
        ExecutionTerminatedEvent.Builder event =
                ExecutionTerminatedEvent.newBuilder().setRecurse(true);
        read(body, Map.of("output", payload(event::setInput)));
        return event.build();
    }

    static Purge purge(byte[] body) {
        AtomicBoolean force = new AtomicBoolean();
        AtomicBoolean recursive = new AtomicBoolean();
        read(body, Map.of("force", flag(force::set), "recursive", flag(recursive::set)));
        return new Purge(force.get(), recursive.get());
    }

    static RerunWorkflowFromEventRequest rerun(String sourceId, byte[] body) {
        RerunWorkflowFromEventRequest.Builder request =
                RerunWorkflowFromEventRequest.newBuilder().setSourceInstanceID(sourceId);
        read(
                body,
                Map.of(
                        "eventId", (json, name) -> request.setEventID(eventId(json, name)),
                        "newInstanceId", text(request::setNewInstanceID),
                        "input", payload(input -> request.setInput(input).setOverwriteInput(true))));
        return request.build();
    }

    static boolean mayStartOver(byte[] body) {
        AtomicBoolean isAllowed = new AtomicBoolean();
        read(body, Map.of("mayStartOver", flag(isAllowed::set)));
        return isAllowed.get();
    }

    /** Rejects other fields: a misspelled one would silently change what happens to the workflow. */
    private static void read(byte[] body, Map<String, Field> fields) {
        if (body.length == 0) {
            return;
        }
        RequestBodies.parse(body, CommonError.MALFORMED_REQUEST, json -> {
            boolean isObject = RequestBodies.enter(json, "the body", JsonToken.START_OBJECT);
            while (isObject && json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                Field field = fields.get(name);
                if (field == null) {
                    String known = fields.isEmpty() ? "none" : String.join(", ", new TreeSet<>(fields.keySet()));
                    throw InlayException.of(
                            CommonError.MALFORMED_REQUEST, "a field is unknown (expected: " + known + ")");
                } else if (json.nextToken() != JsonToken.VALUE_NULL) {
                    field.read(json, name);
                }
            }
            return fields;
        });
    }

    private static Field text(Consumer<String> target) {
        return (json, name) -> target.accept(Objects.requireNonNull(RequestBodies.string(json, name)));
    }

    private static Field payload(Consumer<StringValue> target) {
        return text(value -> target.accept(StringValue.of(value)));
    }

    private static Field flag(Consumer<Boolean> target) {
        return (json, name) -> {
            if (!json.currentToken().isBoolean()) {
                throw RequestBodies.unexpected(json, name, "true or false");
            }
            target.accept(json.getBooleanValue());
        };
    }

    private static int eventId(JsonParser json, String name) throws IOException {
        if (json.currentToken() != JsonToken.VALUE_NUMBER_INT || json.getTextLength() > 9 || json.getIntValue() < 0) {
            throw RequestBodies.unexpected(json, name, "the id of an event, from 0");
        }
        return json.getIntValue();
    }

    private static Instant time(String text) {
        try {
            Instant time = Instant.parse(text);
            if (Events.isInRange(time)) {
                return time;
            }
        } catch (DateTimeParseException e) {
            // The same error as for a time that is out of range.
        }
        throw InlayException.of(
                CommonError.BAD_REQUEST, "startTime is not valid (expected: RFC 3339, as 2027-01-02T15:04:05Z)");
    }
}
