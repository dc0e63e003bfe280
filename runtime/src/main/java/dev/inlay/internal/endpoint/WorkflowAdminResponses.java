package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.RetryPlan;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.workflow.ExecutionStalledEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;

/** Writes the responses of {@link WorkflowAdminEndpoints}. */
final class WorkflowAdminResponses {

    private static final JsonFormat.Printer PRINTER =
            JsonFormat.printer().omittingInsignificantWhitespace().sortingMapKeys();

    private WorkflowAdminResponses() {}

    static InvokeResponse started(String instanceId) {
        return object(json -> json.writeStringField("instanceId", instanceId));
    }

    static InvokeResponse purged(int count) {
        return object(json -> json.writeNumberField("purged", count));
    }

    /** Has the fields of a result of a search, and more. */
    static InvokeResponse status(StoredInstance instance, String stuck) {
        WorkflowMetadata status = instance.metadata();
        ExecutionStalledEvent stall = instance.history().stall();
        return object(json -> {
            json.writeStringField("instanceId", status.getInstanceId());
            json.writeStringField("name", status.getName());
            writeIfSet(json, "version", status.getVersion().getValue());
            json.writeStringField("status", Events.nameOf(status.getRuntimeStatus()));
            json.writeStringField(
                    "createdAt", Events.instant(status.getCreatedAt()).toString());
            json.writeStringField(
                    "updatedAt", Events.instant(status.getLastUpdatedAt()).toString());
            writeIfSet(json, "parentInstanceId", status.getParentInstanceId());
            writeIfSet(json, "parentAppId", status.getParentAppId().getValue());
            writeIfSet(json, "input", status.getInput().getValue());
            writeIfSet(json, "output", status.getOutput().getValue());
            writeIfSet(json, "customStatus", status.getCustomStatus().getValue());
            if (status.hasFailureDetails()) {
                json.writeFieldName("failure");
                Json.writeDocument(json, utf8(PRINTER.print(status.getFailureDetails())));
            }
            if (RetryPlan.isPossible(instance)) {
                json.writeStringField("retryFrom", new RetryPlan(instance).startsOver() ? "start" : "failure");
            }
            writeIfSet(json, "stuck", stuck);
            writeStart(json, Objects.requireNonNull(instance.start()).getExecutionStarted());
            json.writeFieldName("tags");
            Json.writeStrings(json, new TreeMap<>(instance.tags()));
            if (stall != null) {
                writeStall(json, stall);
            }
        });
    }

    private static void writeStart(JsonGenerator json, ExecutionStartedEvent start) throws IOException {
        if (start.hasScheduledStartTimestamp()) {
            json.writeStringField(
                    "startTime",
                    Events.instant(start.getScheduledStartTimestamp()).toString());
        }
    }

    private static void writeStall(JsonGenerator json, ExecutionStalledEvent stall) throws IOException {
        json.writeObjectFieldStart("stall");
        json.writeStringField("reason", stall.getReason().name());
        json.writeStringField("description", stall.getDescription());
        json.writeEndObject();
    }

    /**
     * The events are in the JSON mapping of protobuf.
     *
     * @param withInbox whether to add those that wait for the workflow's code
     */
    static InvokeResponse history(StoredInstance instance, boolean withInbox) {
        WorkflowMetadata status = instance.metadata();
        return object(json -> {
            json.writeStringField("instanceId", status.getInstanceId());
            json.writeStringField("name", status.getName());
            writeEvents(json, "events", instance.history().events());
            if (withInbox) {
                writeEvents(json, "inbox", instance.inbox());
            }
        });
    }

    private static void writeEvents(JsonGenerator json, String field, List<HistoryEvent> events) throws IOException {
        json.writeArrayFieldStart(field);
        for (HistoryEvent event : events) {
            Json.writeDocument(json, utf8(PRINTER.print(event)));
        }
        json.writeEndArray();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void writeIfSet(JsonGenerator json, String field, String value) throws IOException {
        if (!value.isEmpty()) {
            json.writeStringField(field, value);
        }
    }

    private static InvokeResponse object(Json.Content fields) {
        return Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            fields.writeTo(json);
            json.writeEndObject();
        }));
    }
}
