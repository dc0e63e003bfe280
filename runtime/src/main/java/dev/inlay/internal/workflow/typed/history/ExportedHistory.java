package dev.inlay.internal.workflow.typed.history;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What {@code inlay workflow export} writes. */
public record ExportedHistory(WorkflowGeneration run, List<HistoryEvent> events) {

    private static final String FORMAT_VERSION = "1";

    /** @throws IllegalArgumentException if the document is none */
    public static ExportedHistory parse(byte[] document) {
        try {
            Map<String, byte[]> fields = JsonText.fields(document);
            byte[] version = fields.get("formatVersion");
            byte[] id = fields.get("instanceId");
            byte[] list = fields.get("events");
            if (version == null
                    || id == null
                    || list == null
                    || !new String(version, StandardCharsets.UTF_8).equals(FORMAT_VERSION)) {
                throw invalid("it lacks the events, or has another formatVersion than " + FORMAT_VERSION, null);
            }
            List<HistoryEvent> events = new ArrayList<>();
            for (byte[] json : JsonText.elements(list)) {
                HistoryEvent.Builder event = HistoryEvent.newBuilder();
                JsonFormat.parser().ignoringUnknownFields().merge(new String(json, StandardCharsets.UTF_8), event);
                events.add(event.build());
            }
            HistoryEvent start = events.stream()
                    .filter(HistoryEvent::hasExecutionStarted)
                    .findFirst()
                    .orElseThrow(() -> invalid("the workflow had not begun", null));
            return new ExportedHistory(
                    new WorkflowGeneration(JsonText.text(id), 1, start.getExecutionStarted()), events);
        } catch (CodecException | InvalidProtocolBufferException e) {
            throw invalid(String.valueOf(e.getMessage()), e);
        }
    }

    private static IllegalArgumentException invalid(String reason, @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "the history cannot be replayed: " + reason + " (expected: the output of inlay workflow export)",
                cause);
    }
}
