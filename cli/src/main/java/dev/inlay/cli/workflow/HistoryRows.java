package dev.inlay.cli.workflow;

import dev.inlay.cli.application.Cells;
import dev.inlay.cli.application.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Summarizes events, which are in the JSON mapping of protobuf, with the keys of Dapr's {@code workflow history}. */
final class HistoryRows {

    static final Map<String, String> SHORT_COLUMNS = Cells.columns(
            "TYPE=type", "NAME=name", "EVENTID=eventId", "ELAPSED=elapsed", "STATUS=status", "DETAILS=details");
    static final Map<String, String> WIDE_COLUMNS = Cells.columns(
            "PLAY=play",
            "TYPE=type",
            "NAME=name",
            "EVENTID=eventId",
            "TIMESTAMP=timestamp",
            "ELAPSED=elapsed",
            "STATUS=status",
            "DETAILS=details",
            "ROUTER=router",
            "EXECUTION_ID=executionId",
            "ATTRS=attrs");

    /** The other field of an event names its type. */
    private static final Set<String> COMMON_FIELDS = Set.of("eventId", "timestamp", "router", "inlayRetry");

    /** The types whose ids {@code rerun} takes. */
    private static final Set<String> TASKS = Set.of("TaskScheduled", "TimerCreated", "ChildWorkflowCreated");

    private HistoryRows() {}

    static List<Map<String, Object>> of(List<JsonObject> events, String namespace, String appId, Instant now) {
        List<Map<String, Object>> rows = new ArrayList<>();
        int play = 0;
        for (int i = 0; i < events.size(); i++) {
            JsonObject event = events.get(i);
            String field = typeField(event);
            JsonObject content = event.object(field);
            String type = typeName(field);
            Instant time = event.time("timestamp");
            play += type.equals("WorkflowStarted") ? 1 : 0;
            Map<String, Object> row = new LinkedHashMap<>();
            row.put("namespace", namespace);
            row.put("appID", appId);
            row.put("play", play);
            row.put("type", type);
            JsonObject retry = event.object("inlayRetry");
            row.put("name", content.has("name") ? content.text("name") : retry.text("activity"));
            if (TASKS.contains(type) || event.number("eventId") > 0) {
                row.put("eventId", event.number("eventId"));
            }
            row.put("timestamp", Cells.time(time));
            row.put(
                    "elapsed",
                    i == 0
                            ? "Age:" + Cells.elapsed(time, now)
                            : Cells.elapsed(events.get(i - 1).time("timestamp"), time));
            row.put("status", status(type, content));
            row.put(
                    "details",
                    details(type, content, retry, Cells.elapsed(events.get(0).time("timestamp"), time)));
            row.put("router", router(event.object("router")));
            row.put(
                    "executionId",
                    content.text("taskExecutionId")
                            + content.object("workflowInstance").text("executionId"));
            row.put("attrs", attributes(content));
            row.values().removeIf(""::equals);
            rows.add(row);
        }
        return rows;
    }

    static boolean isTask(JsonObject event) {
        return TASKS.contains(typeName(typeField(event)));
    }

    private static String typeField(JsonObject event) {
        return event.fields().keySet().stream()
                .map(String::valueOf)
                .filter(field -> !field.isEmpty() && !COMMON_FIELDS.contains(field))
                .findFirst()
                .orElse("unknown");
    }

    private static String typeName(String field) {
        return Character.toUpperCase(field.charAt(0)) + field.substring(1).replace("WorkflowInstance", "Workflow");
    }

    private static String status(String type, JsonObject content) {
        return switch (type) {
            case "TaskFailed", "ChildWorkflowFailed" -> "FAILED";
            case "ExecutionCompleted" -> content.text("workflowStatus").replace("ORCHESTRATION_STATUS_", "");
            case "ExecutionTerminated" -> "TERMINATED";
            case "ExecutionSuspended" -> "SUSPENDED";
            case "ExecutionResumed" -> "RESUMED";
            case "ExecutionStalled" -> "STALLED";
            default -> "RUNNING";
        };
    }

    /** @param retry what an event says about the earlier attempts that it has overwritten */
    private static String details(String type, JsonObject content, JsonObject retry, String sinceStart) {
        Map<String, String> details = new LinkedHashMap<>();
        switch (type) {
            case "TaskCompleted", "TaskFailed", "ChildWorkflowCompleted", "ChildWorkflowFailed" ->
                details.put("eventId", Integer.toString(content.number("taskScheduledId")));
            case "TimerFired" -> details.put("eventId", Integer.toString(content.number("timerId")));
            case "TimerCreated" -> details.put("fireAt", Cells.time(content.time("fireAt")));
            case "ExecutionCompleted" -> details.put("execDuration", sinceStart);
            case "ExecutionSuspended", "ExecutionResumed" -> details.put("reason", content.text("input"));
            // The mapping leaves out the first value of an enum.
            case "ExecutionStalled" ->
                details.put("reason", content.has("reason") ? content.text("reason") : "PATCH_MISMATCH");
            default -> details.put("instanceId", content.text("instanceId"));
        }
        details.put(
                "parent",
                content.object("parentInstance").object("workflowInstance").text("instanceId"));
        details.put("waitsFor", content.object("externalEvent").text("name"));
        details.put("rerunParent", content.object("rerunParentInstanceInfo").text("instanceID"));
        details.put("attempts", retry.has("attempts") ? Integer.toString(retry.number("attempts")) : "");
        details.put("error", content.object("failureDetails").text("errorMessage") + retry.text("errorMessage"));
        return join(details, ",");
    }

    private static String attributes(JsonObject content) {
        JsonObject version = content.object("version");
        Map<String, String> attributes = new LinkedHashMap<>();
        attributes.put("input", content.text("input"));
        attributes.put("output", content.text("result"));
        attributes.put("tags", Cells.pairs(content.object("tags").fields()));
        attributes.put("versionName", version.text("name"));
        attributes.put(
                "versionPatches",
                version.list("patches").stream().map(String::valueOf).collect(Collectors.joining(",")));
        attributes.put("errorType", content.object("failureDetails").text("errorType"));
        attributes.put("description", content.text("description"));
        return join(attributes, ";");
    }

    private static String router(JsonObject router) {
        return router.text("sourceAppID") + (router.has("targetAppID") ? "->" + router.text("targetAppID") : "");
    }

    private static String join(Map<String, String> values, String separator) {
        return values.entrySet().stream()
                .filter(entry -> !entry.getValue().isEmpty())
                .map(entry -> entry.getKey() + "=" + Cells.shortened(entry.getValue()))
                .collect(Collectors.joining(separator));
    }
}
