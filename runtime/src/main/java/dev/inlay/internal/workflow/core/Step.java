package dev.inlay.internal.workflow.core;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.ExecutionCompletedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStalledEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.RecentEvents;
import dev.inlay.protocol.internal.workflow.StalledReason;
import dev.inlay.protocol.internal.workflow.StepNotes;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.protocol.internal.workflow.WorkflowStartedEvent;
import dev.inlay.protocol.internal.workflow.WorkflowVersion;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes a workflow from the events that wait to its next commit. The code of the workflow runs for each {@link #workflowTask}: once, or again
 * if it continues as new. A termination needs no code, so it works for any workflow. Changes nothing of the instance. Not thread-safe.
 */
public final class Step {

    /** The type of the failure of a workflow that has asked for something impossible. */
    private static final String UNSUPPORTED_ACTION = "UnsupportedAction";

    /** When a workflow has continued as new so often in a row, there is a commit, so that a workflow in a tight loop still gets its events. */
    private static final int MAX_CONTINUATIONS = 20;

    /** The message of an exception can differ in each attempt, which must not fill the history. */
    private static final int MAX_STALLS_IN_A_ROW = 10;

    /** The event that opens a step, and the start. */
    private static final int BEGINNING = 2;

    /**
     * @param maxBytes of a message to a worker
     * @param isEmbedded whether a workflow class in this process has the name
     */
    public record Rules(String appId, String namespace, long maxBytes, Predicate<String> isEmbedded) {}

    /** @param activity empty for the history */
    public record Payload(String activity, long bytes) {}

    private final StoredInstance instance;
    private final Rules rules;
    private final HistoryLimit limit;
    private final boolean takesAll;
    private final List<Payload> payloads = new ArrayList<>();
    private final List<SideEffect> detachedStarts = new ArrayList<>();

    /** The pending events that this step has taken, from their beginning. */
    private List<HistoryEvent> taken;

    private long generation;
    private int continuations;
    private History past;
    private @Nullable StringValue customStatus;
    private @Nullable RecentEvents recentEvents;
    private @Nullable WorkflowGeneration run;
    private @Nullable WorkflowTask workflowTask;
    private List<HistoryEvent> appended = List.of();
    private Map<Integer, HistoryEvent> replaced = Map.of();

    /** The first events of a generation that has not begun. */
    private List<HistoryEvent> carried = List.of();

    private @Nullable StuckException stallCause;
    private boolean isBeginningStored;

    /** @param pending the inbox, and then the events that are accepted but not stored */
    public Step(StoredInstance instance, List<HistoryEvent> pending, Rules rules, Instant now) {
        this(instance, pending, rules, now, false);
    }

    /** @param takesAll whether the history may exceed its limit, for a step that replaces one that {@link #misses} an event */
    public Step(StoredInstance instance, List<HistoryEvent> pending, Rules rules, Instant now, boolean takesAll) {
        this.takesAll = takesAll;
        this.instance = instance;
        this.rules = rules;
        this.generation = instance.generation();
        this.past = instance.history();
        this.customStatus = instance.customStatus();
        HistoryEvent start = past.start() == null ? StoredInstance.startAmong(pending) : past.start();
        this.limit = new HistoryLimit(
                rules.maxBytes(),
                start != null
                        && rules.isEmbedded().test(start.getExecutionStarted().getName()));
        this.taken = limit.withFewStackTraces(past, pending);
        if (start == null || instance.hasEnded()) {
            return;
        }
        run = new WorkflowGeneration(instance.id(), generation, start.getExecutionStarted());
        if (terminates(pending)) {
            terminate(usable(pending), now);
            return;
        }
        taken = taken.subList(0, Math.min(firstEarlyResult(pending), fitting(taken)));
        List<HistoryEvent> events = usable(taken);
        if (!events.isEmpty()) {
            begin(
                    run,
                    events,
                    takesAll ? 0 : Math.max(0, taken.size() - instance.inbox().size()),
                    now);
        }
    }

    public static boolean terminates(List<HistoryEvent> pending) {
        return Events.any(pending, HistoryEvent::hasExecutionTerminated);
    }

    /** After a crash of daprd, the inbox can have the result of a task that the events before it will begin. */
    private int firstEarlyResult(List<HistoryEvent> pending) {
        for (int i = 1; i < pending.size(); i++) {
            Integer task = Events.resolvedTask(pending.get(i));
            if (task != null && task >= past.nextId()) {
                return i;
            }
        }
        return pending.size();
    }

    /** How many events the history has room for, and at least one. The workflow may continue as new on those, as after a long stall. */
    private int fitting(List<HistoryEvent> pending) {
        long bytes = past.bytes();
        double maxBytes = maxHistoryBytes(pending);
        for (int i = 0; i < pending.size(); i++) {
            bytes += Events.size(pending.get(i));
            if (i > 0 && bytes > maxBytes) {
                return i;
            }
        }
        return pending.size();
    }

    private double maxHistoryBytes(List<HistoryEvent> pending) {
        return takesAll ? Double.MAX_VALUE : limit.of(past, pending);
    }

    /** daprd stores events without checking them. */
    private List<HistoryEvent> usable(List<HistoryEvent> events) {
        List<HistoryEvent> usable = new ArrayList<>();
        Set<Integer> resolved = new HashSet<>();
        boolean hasStart = past.start() != null;
        for (HistoryEvent event : events) {
            Integer id = Events.resolvedTask(event);
            HistoryEvent task = id == null ? null : past.openTask(id);
            if (id == null
                    ? !(hasStart && event.hasExecutionStarted())
                    : task != null && Events.fits(event, task) && resolved.add(id)) {
                usable.add(event);
            }
            hasStart |= event.hasExecutionStarted();
        }
        return usable;
    }

    private void terminate(List<HistoryEvent> events, Instant now) {
        List<HistoryEvent> all = opened(List.of(), now);
        for (HistoryEvent event : events) {
            all.add(event);
            if (event.hasExecutionTerminated()) {
                ExecutionCompletedEvent.Builder end = ExecutionCompletedEvent.newBuilder()
                        .setWorkflowStatus(OrchestrationStatus.ORCHESTRATION_STATUS_TERMINATED);
                if (event.getExecutionTerminated().hasInput()) {
                    end.setResult(event.getExecutionTerminated().getInput());
                }
                all.add(Events.at(now)
                        .setEventId(past.nextId())
                        .setExecutionCompleted(end)
                        .build());
                break;
            }
        }
        appended = all;
    }

    /** The first event of each step gives the workflow's code its time. */
    private List<HistoryEvent> opened(List<HistoryEvent> events, Instant now) {
        List<HistoryEvent> all = new ArrayList<>(events.size() + 2);
        WorkflowStartedEvent.Builder opening = WorkflowStartedEvent.newBuilder();
        if (limit.isLong(past)) {
            opening.getInlayNotesBuilder().setIsHistoryLong(true);
        }
        all.add(Events.at(now).setWorkflowStarted(opening).build());
        all.addAll(events);
        return all;
    }

    private void begin(WorkflowGeneration current, List<HistoryEvent> events, int unacknowledged, Instant now) {
        if (fits(new Payload("", past.bytes() + Events.size(events)), maxHistoryBytes(events), now)) {
            workflowTask = new WorkflowTask(current, past.events(), opened(events, now), unacknowledged);
        }
    }

    /** Otherwise the workflow stalls. The description has no size, so that further events do not add another stall. */
    private boolean fits(Payload payload, double maxBytes, Instant now) {
        payloads.add(payload);
        if (payload.bytes() > maxBytes) {
            stall(
                    new StuckException(
                            StuckReason.PAYLOAD_SIZE,
                            (payload.activity().isEmpty()
                                            ? "the history"
                                            : "the input of the activity '" + payload.activity() + "'")
                                    + " exceeds 95% of the max body size of " + rules.maxBytes()
                                    + " bytes (cure: increase daprd --max-body-size or inlay.max-body-size; for later"
                                    + " workflows, smaller payloads or continue-as-new)"),
                    now);
        }
        return !isStalled();
    }

    /** What the code must run on next; null if the commit is known. */
    public @Nullable WorkflowTask workflowTask() {
        return workflowTask;
    }

    /** The code has run on the workflow task. */
    public void reply(WorkflowResponse response, Instant now) {
        WorkflowTask replied = Objects.requireNonNull(workflowTask);
        workflowTask = null;
        List<String> patches = response.getVersion().getPatchesList();
        if (response.getActionsList().stream().anyMatch(WorkflowAction::hasWorkflowVersionNotAvailable)) {
            mismatch(
                    StalledReason.VERSION_NOT_AVAILABLE,
                    "Version not available: "
                            + Objects.requireNonNullElse(
                                    past.version(), replied.run().name()),
                    now);
            return;
        }
        if (patches.size() < past.patches().size()
                || !patches.subList(0, past.patches().size()).equals(past.patches())) {
            mismatch(
                    StalledReason.PATCH_MISMATCH,
                    "Patch mismatch. History patches: " + past.patches() + ", current patches: " + patches + ". ",
                    now);
            return;
        }
        customStatus = response.hasCustomStatus() ? response.getCustomStatus() : null;
        List<HistoryEvent> events = new ArrayList<>(
                withoutUnseenCalls(replied, response.getInlayNotes().getUnseenEvents()));
        events.set(0, withNotes(withVersion(events.get(0), response.getVersion()), response));
        for (WorkflowAction action : checked(response.getActionsList())) {
            CompleteWorkflowAction end = action.getCompleteWorkflow();
            if (action.hasCompleteWorkflow()
                    && end.getWorkflowStatus() == OrchestrationStatus.ORCHESTRATION_STATUS_CONTINUED_AS_NEW) {
                continueAsNew(replied, end, response.getInlayNotes(), now);
                return;
            }
            HistoryEvent event = Actions.eventOf(action, replied.run(), rules.appId(), now);
            events.add(event);
            if (action.hasCompleteWorkflow()) {
                break;
            } else if (action.hasCreateDetachedWorkflow()) {
                detachedStarts.add(Actions.detachedStart(action, replied.run(), now));
            } else if (action.hasScheduleTask()
                    && !fits(
                            new Payload(action.getScheduleTask().getName(), Events.size(event)),
                            limit.ofMessage(),
                            now)) {
                return;
            }
        }
        String stallAfterwards = response.getInlayNotes().getStall();
        if (!stallAfterwards.isEmpty()) {
            events.add(Events.at(now)
                    .setExecutionStalled(ExecutionStalledEvent.newBuilder().setDescription(stallAfterwards))
                    .build());
        }
        Replacements stored = Replacements.of(past, events);
        appended = stored.appended();
        replaced = stored.replaced();
    }

    /** A call that has come too late for the code is not taken, so that its sender learns that the workflow has ended. */
    private List<HistoryEvent> withoutUnseenCalls(WorkflowTask last, int unseen) {
        List<HistoryEvent> added = last.added();
        for (int i = added.size() - Math.min(unseen, last.unacknowledged()); i < added.size(); i++) {
            if (added.get(i).getEventRaised().hasInlayCall()) {
                taken = taken.subList(0, taken.lastIndexOf(added.get(i)));
                return added.subList(0, i);
            }
        }
        return added;
    }

    /** Whether the code of a workflow class has ended the workflow in this step. */
    public boolean endsByEmbeddedCode() {
        return limit.isEmbedded() && ends() && !terminates(taken);
    }

    private boolean ends() {
        return !appended.isEmpty() && appended.get(appended.size() - 1).hasExecutionCompleted();
    }

    /**
     * Whether the commit would drop a raised event, or begin work after a cancellation.
     *
     * @param pending as in the constructor, with the events that have come since
     */
    public boolean misses(List<HistoryEvent> pending) {
        if (!limit.isEmbedded() || takesAll || isStalled() || pending.size() <= taken.size()) {
            return false;
        }
        Stream<HistoryEvent> rest = pending.stream().skip(taken.size());
        return ends()
                ? endsByEmbeddedCode() && rest.anyMatch(HistoryEvent::hasEventRaised)
                : past.bytesAtCancellation() == 0 && rest.anyMatch(past::isCancelledBy);
    }

    private static HistoryEvent withNotes(HistoryEvent opening, WorkflowResponse response) {
        if (!response.hasInlayNotes()) {
            return opening;
        }
        HistoryEvent.Builder noted = opening.toBuilder();
        noted.getWorkflowStartedBuilder()
                .getInlayNotesBuilder()
                .mergeFrom(response.getInlayNotes())
                .clearStall()
                .clearUnseenEvents();
        return noted.build();
    }

    /** A workflow that asks for something impossible fails, and begins nothing more. */
    private List<WorkflowAction> checked(List<WorkflowAction> actions) {
        for (WorkflowAction action : actions) {
            String reason = Actions.unsupported(action, rules.namespace());
            if (reason != null) {
                return List.of(WorkflowAction.newBuilder()
                        .setId(action.getId())
                        .setCompleteWorkflow(CompleteWorkflowAction.newBuilder()
                                .setWorkflowStatus(OrchestrationStatus.ORCHESTRATION_STATUS_FAILED)
                                .setFailureDetails(Events.failure(UNSUPPORTED_ACTION, reason)))
                        .build());
            }
        }
        // The SDK for Go sends them in any order.
        return actions.size() < 2
                ? actions
                : actions.stream()
                        .sorted(Comparator.comparing(WorkflowAction::hasCompleteWorkflow)
                                .thenComparing(WorkflowAction::getId))
                        .toList();
    }

    /** Each patch is stored once. */
    private HistoryEvent withVersion(HistoryEvent opening, WorkflowVersion reported) {
        WorkflowVersion.Builder version = reported.toBuilder()
                .clearPatches()
                .addAllPatches(reported.getPatchesList().subList(past.patches().size(), reported.getPatchesCount()));
        return version.hasName() || version.getPatchesCount() > 0
                ? opening.toBuilder()
                        .setWorkflowStarted(
                                opening.getWorkflowStarted().toBuilder().setVersion(version))
                        .build()
                : opening;
    }

    private void continueAsNew(WorkflowTask ended, CompleteWorkflowAction action, StepNotes notes, Instant now) {
        HistoryEvent start = Actions.continuation(
                action,
                notes,
                ended.run(),
                notes.hasRunCall() ? Lineages.afterContinuation(ended, past) : null,
                rules.appId(),
                now);
        List<HistoryEvent> events = new ArrayList<>(List.of(start));
        events.addAll(Carryover.inOrderOfArrival(action.getCarryoverEventsList(), ended));
        generation = instance.generation() + 1;
        past = new History();
        recentEvents = instance.raised().recent(taken, now);
        run = new WorkflowGeneration(instance.id(), generation, start.getExecutionStarted());
        if (++continuations < MAX_CONTINUATIONS) {
            begin(run, events, 0, now);
        } else {
            carried = events;
        }
    }

    /** The history gets Dapr's description, which names no cure. */
    private void mismatch(StalledReason reason, String description, Instant now) {
        String cure = " (cure: deploy code with the version and the patches of this workflow, in their order)";
        stallCause = new StuckException(StuckReason.MISMATCH, description.strip() + cure);
        appendStall(reason, description, now);
    }

    /** The events stay in the inbox, for code that can handle them. Dapr has no reason for an exception, so only the description tells it from a mismatch. */
    public void stall(StuckException cause, Instant now) {
        stallCause = cause;
        boolean isSize = cause.reason() == StuckReason.PAYLOAD_SIZE;
        StalledReason reason = isSize ? StalledReason.PAYLOAD_SIZE_EXCEEDED : StalledReason.PATCH_MISMATCH;
        appendStall(reason, String.valueOf(cause.getMessage()), now);
    }

    private void appendStall(StalledReason reason, String description, Instant now) {
        ExecutionStalledEvent stall = ExecutionStalledEvent.newBuilder()
                .setReason(reason)
                .setDescription(description)
                .build();
        workflowTask = null;
        taken = List.of();
        detachedStarts.clear();
        generation = instance.generation();
        customStatus = instance.customStatus();
        recentEvents = null;
        appended = Objects.equals(stall, instance.history().stall())
                        || instance.history().stallsInARow() >= MAX_STALLS_IN_A_ROW
                ? List.of()
                : List.of(Events.at(now).setExecutionStalled(stall).build());
    }

    public boolean isStalled() {
        return stallCause != null;
    }

    /** Null unless the step has stalled. */
    public @Nullable StuckException stallCause() {
        return stallCause;
    }

    /** What has been compared with the limit. */
    public List<Payload> payloads() {
        return payloads;
    }

    /** Also those of the runs that have continued as new in this step. */
    public List<SideEffect> detachedStarts() {
        return detachedStarts;
    }

    /** How many of the pending events the commit has. */
    public int taken() {
        return taken.size();
    }

    /** That of the commit; null if the events belong to no workflow. */
    public @Nullable WorkflowGeneration run() {
        return run;
    }

    /** Whether this is the first step of a workflow, its commit is known, and nothing of that is stored. */
    public boolean hasBeginning() {
        return instance.history().events().isEmpty()
                && generation == instance.generation()
                && appended.size() > BEGINNING
                && appended.get(BEGINNING - 1).hasExecutionStarted();
    }

    /**
     * The part of the first commit that makes the workflow running. It leaves the inbox, so the step can be repeated. daprd stores the same
     * while another application is not available.
     */
    public Commit beginning() {
        isBeginningStored = true;
        return new Commit(generation, appended.subList(0, BEGINNING), instance.inbox(), customStatus, null);
    }

    /** For the inbox as it is now: it can have grown since the step began. */
    public Commit commit() {
        List<HistoryEvent> inbox = instance.inbox();
        List<HistoryEvent> remaining = new ArrayList<>(carried);
        for (int i = taken.size(); i < inbox.size() && !ends(); i++) {
            if (generation == instance.generation() || Events.resolvedTask(inbox.get(i)) == null) {
                remaining.add(inbox.get(i));
            }
        }
        return new Commit(
                generation,
                isBeginningStored ? appended.subList(BEGINNING, appended.size()) : appended,
                List.copyOf(remaining),
                customStatus,
                recentEvents,
                replaced);
    }
}
