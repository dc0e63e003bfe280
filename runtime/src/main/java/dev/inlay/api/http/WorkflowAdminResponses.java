package dev.inlay.api.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.workflow.ExecutionStalledEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.workflow.internal.core.Events;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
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

    /** Has the fields of a result of a search, and more. Tags and the reason of a stall are only in the events. */
    static InvokeResponse status(WorkflowMetadata status, List<HistoryEvent> events, String stuck) {
        return object(json -> {
            json.writeStringField("instanceId", status.getInstanceId());
            json.writeStringField("name", status.getName());
            writeIfSet(json, "version", status.getVersion().getValue());
            json.writeStringField("status", status.getRuntimeStatus().name().replace("ORCHESTRATION_STATUS_", ""));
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
            writeIfSet(json, "stuck", stuck);
            writeTags(json, events);
            if (!events.isEmpty() && events.get(events.size() - 1).hasExecutionStalled()) {
                writeStall(json, events.get(events.size() - 1).getExecutionStalled());
            }
        });
    }

    private static void writeTags(JsonGenerator json, List<HistoryEvent> events) throws IOException {
        for (HistoryEvent event : events) {
            if (event.hasExecutionStarted()) {
                json.writeFieldName("tags");
                Json.writeStrings(
                        json, new TreeMap<>(event.getExecutionStarted().getTagsMap()));
                return;
            }
        }
    }

    private static void writeStall(JsonGenerator json, ExecutionStalledEvent stall) throws IOException {
        json.writeObjectFieldStart("stall");
        json.writeStringField("reason", stall.getReason().name());
        json.writeStringField("description", stall.getDescription());
        json.writeEndObject();
    }

    /** The events are in the JSON mapping of protobuf. */
    static InvokeResponse history(WorkflowMetadata status, List<HistoryEvent> events) {
        return object(json -> {
            json.writeStringField("instanceId", status.getInstanceId());
            json.writeStringField("name", status.getName());
            json.writeArrayFieldStart("events");
            for (HistoryEvent event : events) {
                Json.writeDocument(json, utf8(PRINTER.print(event)));
            }
            json.writeEndArray();
        });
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
