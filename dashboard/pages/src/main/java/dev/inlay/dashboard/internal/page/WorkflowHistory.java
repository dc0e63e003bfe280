package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.page.WorkflowStep.Kind;
import dev.inlay.dashboard.internal.page.WorkflowStep.Part;
import dev.inlay.dashboard.internal.page.WorkflowStep.Status;
import dev.inlay.internal.workflow.Queues;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.ReservedSteps;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Groups the events of a history into steps. They are Dapr's {@code HistoryEvent} messages in the JSON mapping of protobuf, which leaves
 * out an id of 0. Not thread-safe.
 */
final class WorkflowHistory {

    /** The raised events that are no signals of the application. */
    private static final Map<String, String> RESERVED_EVENTS =
            Map.of(Events.CANCEL, "cancellation requested", Queues.ADMITTED, "admitted by its queue");

    private static final Set<String> QUEUE_ACTIVITIES = Set.of(ReservedSteps.ENTER_QUEUE, ReservedSteps.LEAVE_QUEUE);

    private static final Pattern TRACE_PARENT = Pattern.compile("\\w\\w-([0-9a-f]{32})-.*");

    private record Task(WorkflowStep step, Part part) {}

    private final List<WorkflowStep> steps = new ArrayList<>();
    private final Map<Integer, Task> tasks = new HashMap<>();

    /** By {@code taskExecutionId}, which all attempts share. */
    private final Map<String, WorkflowStep> activities = new HashMap<>();

    /** The attempts, by the ids of the timers that limit them. */
    private final Map<Integer, Part> timeouts = new HashMap<>();

    /** The timers by which Dapr's SDKs wait for an event, by its name in lower case. */
    private final Map<String, List<Part>> waits = new HashMap<>();

    private final List<WorkflowStep> raised = new ArrayList<>();
    private final Map<String, WorkflowStep> updates = new HashMap<>();

    // The notes of a step precede the events that they are about, so they are applied at the end.
    private final Map<Integer, Instant> cancelledTimers = new HashMap<>();
    private final Set<Integer> skippedEvents = new HashSet<>();
    private final Map<String, JsonNode> replies = new HashMap<>();

    private @Nullable Instant end;
    private String traceId = "";
    private String rerunOf = "";

    /** @param inbox what waits for the code, as in a stall; without it, an activity that has ended would seem to run */
    WorkflowHistory(JsonNode events, JsonNode inbox) {
        events.forEach(this::add);
        applyNotes();
        int seen = raised.size();
        if (end == null) {
            inbox.forEach(this::add);
        }
        raised.stream().skip(seen).forEach(step -> step.last().status = Status.PENDING);
        Instant ended = end;
        if (ended != null) {
            tasks.values().forEach(task -> task.part().finish(Status.ABANDONED, ended, null));
        }
    }

    /** Without the bookkeeping of a queue, unless the workflow waits for it or has failed in it. */
    List<WorkflowStep> steps() {
        return steps.stream()
                .filter(step -> !QUEUE_ACTIVITIES.contains(step.name)
                        || (step.last().status != Status.COMPLETED && step.last().status != Status.ABANDONED))
                .toList();
    }

    /** Empty if the start was not traced. */
    String traceId() {
        return traceId;
    }

    /** The id of the workflow of which this is a rerun; otherwise empty. */
    String rerunOf() {
        return rerunOf;
    }

    /**
     * The step that has made the workflow fail: the last one with the workflow's message, since a compensation can fail after it.
     * Otherwise the last one that has failed; null if none has.
     */
    @Nullable WorkflowStep causeOf(FailureView failure) {
        WorkflowStep lastFailed = null;
        WorkflowStep lastMatch = null;
        for (WorkflowStep step : steps) {
            FailureView own = step.outcome().failure;
            if (step.eventId != null && own != null) {
                lastFailed = step;
                lastMatch = failure.message().contains(own.message()) ? step : lastMatch;
            }
        }
        return lastMatch == null ? lastFailed : lastMatch;
    }

    private void add(JsonNode event) {
        Instant time = Instant.parse(event.path("timestamp").asText());
        event.properties().forEach(field -> add(field.getKey(), field.getValue(), event, time));
    }

    private void add(String type, JsonNode content, JsonNode event, Instant time) {
        String input = content.path("input").asText();
        switch (type) {
            case "executionStarted" -> {
                Matcher parent = TRACE_PARENT.matcher(
                        content.at("/parentTraceContext/traceParent").asText());
                traceId = parent.matches() ? parent.group(1) : "";
            }
            case "workflowStarted" -> addNotes(content.path("inlayNotes"), time);
            case "taskScheduled" -> addAttempt(content, event, time);
            case "childWorkflowInstanceCreated" -> {
                WorkflowStep child = addTask(Kind.CHILD, content.path("name").asText(), content, event);
                child.childId = content.path("instanceId").asText();
                open(child, event, child.begin(time, Status.RUNNING, false));
            }
            case "detachedWorkflowInstanceCreated" -> {
                WorkflowStep detached = addPoint(Kind.CHILD, "detached workflow", "", Status.RECORDED, time);
                detached.childId = content.path("instanceId").asText();
                detached.appId = event.at("/router/targetAppID").asText();
            }
            case "taskCompleted", "childWorkflowInstanceCompleted" -> resolve(content, time, null);
            case "taskFailed", "childWorkflowInstanceFailed" ->
                resolve(content, time, FailureView.read(content.path("failureDetails")));
            case "timerCreated" -> addTimer(content, event, time);
            case "timerFired" -> fire(content.path("timerId").asInt(), time);
            case "eventRaised" -> addRaised(content, time);
            case "eventSent" -> addEvent("sent " + content.path("name").asText(), input, time);
            case "executionSuspended" -> addEvent("suspended", input, time);
            case "executionResumed" -> addEvent("resumed", input, time);
            case "executionStalled" ->
                addEvent("stalled", content.path("description").asText(), time);
            case "executionTerminated" -> addEvent("terminated", input, time);
            case "executionCompleted" -> end = time;
            default -> {}
        }
        if (content.has("rerunParentInstanceInfo")) {
            rerunOf = content.at("/rerunParentInstanceInfo/instanceID").asText();
        }
    }

    private WorkflowStep addTask(Kind kind, String name, JsonNode content, JsonNode event) {
        WorkflowStep step = new WorkflowStep(
                kind, name, event.path("eventId").asInt(), content.path("input").asText());
        step.appId = event.at("/router/targetAppID").asText();
        steps.add(step);
        return step;
    }

    private void open(WorkflowStep step, JsonNode event, Part part) {
        tasks.put(event.path("eventId").asInt(), new Task(step, part));
    }

    private void addAttempt(JsonNode content, JsonNode event, Instant time) {
        WorkflowStep step = activity(
                content.path("name").asText(), content.path("taskExecutionId").asText(), content, event);
        Part attempt = step.begin(time, Status.RUNNING, false);
        attempt.number =
                Math.max(attempt.number, event.at("/inlayRetry/attempts").asInt());
        open(step, event, attempt);
    }

    /** A back-off that has overwritten its attempt has the failure of that. */
    private void addOverwrittenAttempt(JsonNode timer, JsonNode event, Instant time) {
        JsonNode retry = event.path("inlayRetry");
        WorkflowStep step = activity(
                retry.path("activity").asText(),
                timer.at("/activityRetry/taskExecutionId").asText(),
                timer,
                event);
        if (step.parts.isEmpty() || step.last().number < retry.path("attempts").asInt()) {
            Part attempt = step.begin(time, Status.RUNNING, false);
            attempt.number = retry.path("attempts").asInt();
            boolean hasFailed = retry.has("errorType");
            attempt.finish(
                    hasFailed ? Status.FAILED : Status.CANCELED, time, hasFailed ? FailureView.read(retry) : null);
        }
    }

    private WorkflowStep activity(String name, String executionId, JsonNode content, JsonNode event) {
        WorkflowStep step = activities.get(executionId);
        if (step == null || !step.name.equals(name)) {
            step = addTask(Kind.ACTIVITY, name, content, event);
            if (!executionId.isEmpty()) {
                activities.put(executionId, step);
            }
        }
        return step;
    }

    private void resolve(JsonNode content, Instant time, @Nullable FailureView failure) {
        Task task = tasks.get(content.path("taskScheduledId").asInt());
        if (task != null && task.part().finish(failure == null ? Status.COMPLETED : Status.FAILED, time, failure)) {
            task.step().result = content.path("result").asText();
        }
    }

    private void addTimer(JsonNode content, JsonNode event, Instant time) {
        int id = event.path("eventId").asInt();
        Task previous = tasks.get(id - 1);
        if (previous != null && content.path("name").asText().equals(ReservedSteps.ACTIVITY_TIMEOUT)) {
            timeouts.put(id, previous.part());
            return;
        }
        if (event.has("inlayRetry")) {
            addOverwrittenAttempt(content, event, time);
        }
        WorkflowStep retried =
                activities.get(content.at("/activityRetry/taskExecutionId").asText());
        WorkflowStep step = retried == null ? addTask(Kind.TIMER, nameOfTimer(content), content, event) : retried;
        // A back-off counts from the failure, and its timer is stored later.
        Instant start = retried == null ? time : Objects.requireNonNullElse(retried.last().end, time);
        Part part = step.begin(start, Status.WAITING, retried != null);
        part.due = Instant.parse(content.path("fireAt").asText());
        open(step, event, part);
        if (content.has("externalEvent")) {
            waits.computeIfAbsent(lowerCase(content.at("/externalEvent/name")), name -> new ArrayList<>())
                    .add(part);
        }
    }

    private static String nameOfTimer(JsonNode timer) {
        if (timer.has("externalEvent")) {
            return "wait for " + timer.at("/externalEvent/name").asText();
        }
        return timer.has("activityRetry") || timer.has("childWorkflowRetry")
                ? "back-off"
                : timer.path("name").asText();
    }

    private static String lowerCase(JsonNode name) {
        return name.asText().toLowerCase(Locale.ROOT);
    }

    private void fire(int timerId, Instant time) {
        Part limited = timeouts.get(timerId);
        Task timer = tasks.get(timerId);
        if (limited != null) {
            limited.finish(Status.FAILED, time, new FailureView("Timeout", "it has not ended within its timeout", ""));
        } else if (timer != null) {
            timer.part().finish(Status.FIRED, time, null);
        }
    }

    private void addRaised(JsonNode content, Instant time) {
        String name = content.path("name").asText();
        String input = content.path("input").asText();
        String updateId = content.at("/inlayCall/updateId").asText();
        String reserved = RESERVED_EVENTS.get(name);
        WorkflowStep step = reserved != null
                ? addPoint(Kind.EVENT, reserved, "", Status.RECEIVED, time)
                : addPoint(updateId.isEmpty() ? Kind.SIGNAL : Kind.UPDATE, name, input, Status.RECEIVED, time);
        raised.add(step);
        if (!updateId.isEmpty()) {
            updates.putIfAbsent(updateId, step);
        }
        List<Part> waiting = waits.get(lowerCase(content.path("name")));
        boolean isTaken = false;
        while (!isTaken && waiting != null && !waiting.isEmpty()) {
            isTaken = waiting.remove(0).finish(Status.CANCELED, time, null);
        }
    }

    private void addEvent(String name, String detail, Instant time) {
        addPoint(Kind.EVENT, name, detail, Status.RECORDED, time);
    }

    private WorkflowStep addPoint(Kind kind, String name, String input, Status status, Instant time) {
        WorkflowStep step = new WorkflowStep(kind, name, null, input);
        step.begin(time, status, false).end = time;
        steps.add(step);
        return step;
    }

    private void addNotes(JsonNode notes, Instant time) {
        notes.path("cancelledTimers").forEach(id -> cancelledTimers.put(id.asInt(), time));
        notes.path("skippedEvents").forEach(place -> skippedEvents.add(place.asInt()));
        notes.path("replies").forEach(reply -> replies.put(reply.path("id").asText(), reply));
    }

    private void applyNotes() {
        cancelledTimers.forEach((id, time) -> {
            Task timer = tasks.get(id);
            if (timer != null) {
                timer.part().finish(Status.CANCELED, time, null);
            }
        });
        for (int place = 0; place < raised.size(); place++) {
            if (skippedEvents.contains(place)) {
                raised.get(place).last().status = Status.IGNORED;
            }
        }
        updates.forEach((id, update) -> {
            JsonNode reply = replies.get(id);
            if (reply != null) {
                boolean isRejected = reply.has("errorType");
                update.result = reply.path("result").asText();
                update.last().status = isRejected ? Status.REJECTED : Status.COMPLETED;
                update.last().failure = isRejected ? FailureView.read(reply) : null;
            }
        });
    }
}
