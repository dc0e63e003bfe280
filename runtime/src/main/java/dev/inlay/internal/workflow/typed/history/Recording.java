package dev.inlay.internal.workflow.typed.history;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.typed.executor.ExecutorVersion;
import dev.inlay.protocol.internal.workflow.FailureAnswer;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.StepNotes;
import dev.inlay.protocol.internal.workflow.StopReason;
import dev.inlay.protocol.internal.workflow.UpdateReply;
import dev.inlay.protocol.internal.workflow.WorkflowStartedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** What the history of one run says about the decisions of its code. Immutable, except that {@link Journal} takes the queues. */
public final class Recording {

    /** A call of {@code uuid}, before the task with the id {@code place}. */
    record UuidCall(int place, String salt) {}

    /** The events for the code, with those that open the steps. */
    final Deque<HistoryEvent> events = new ArrayDeque<>();

    /** By their ids; a retry that has overwritten others by the id of the first one. */
    final NavigableMap<Integer, HistoryEvent> tasks = new TreeMap<>();

    final Map<Integer, StopReason> stoppedTasks = new HashMap<>();
    public final Map<Integer, Integer> postponedResults = new HashMap<>();
    final Deque<String> values = new ArrayDeque<>();
    final Deque<UuidCall> uuids = new ArrayDeque<>();
    public final Set<Integer> skippedEvents = new HashSet<>();
    public final List<UpdateReply> replies = new ArrayList<>();
    final List<String> patches = new ArrayList<>();

    /** By their calls. */
    final Map<Integer, List<FailureAnswer>> failureAnswers = new HashMap<>();

    /** Empty before the first step. */
    public final String version;

    final boolean hasEnd;

    /** The lowest version of the executor that has taken a step. */
    public final int executor;

    /** The values that begin with {@link ExecutorVersion#REQUIREMENT}. */
    public final Set<String> requirements = new HashSet<>();

    /** Whether the last step may lack tasks: only its beginning was stored, or a rerun has cut it. */
    final boolean isCut;

    /** The highest id of a retry that has overwritten another task. */
    private int lastReplacement = -1;

    public Recording(List<HistoryEvent> history) {
        String named = "";
        int steps = 0;
        int lowestExecutor = ExecutorVersion.CURRENT;
        boolean ends = false;
        boolean isRerun = false;
        boolean hasNoTasks = false;
        for (HistoryEvent event : withoutTermination(history)) {
            if (Events.isTask(event)) {
                tasks.put(Events.placeOf(event), event);
                lastReplacement = Math.max(lastReplacement, event.hasInlayRetry() ? event.getEventId() : -1);
                isRerun = event.getTaskScheduled().hasRerunParentInstanceInfo()
                        || event.getTimerCreated().hasRerunParentInstanceInfo()
                        || event.getChildWorkflowInstanceCreated().hasRerunParentInstanceInfo();
                continue;
            }
            // When the first step is repeated, the engine puts a second opening without notes in the place of the
            // start.
            boolean followsOpening = !events.isEmpty() && events.getLast().hasWorkflowStarted();
            events.add(event);
            ends |= event.hasExecutionCompleted();
            if (event.hasWorkflowStarted()) {
                WorkflowStartedEvent opening = event.getWorkflowStarted();
                steps++;
                StepNotes notes = opening.getInlayNotes();
                if (notes.getExecutorVersion() > 0 || !followsOpening) {
                    lowestExecutor = Math.min(lowestExecutor, Math.max(1, notes.getExecutorVersion()));
                }
                notes.getUuidPlacesList().forEach(place -> uuids.add(new UuidCall(place, notes.getUuidSalt())));
                hasNoTasks |= notes.getHasNoTasks();
                named = named.isEmpty() ? opening.getVersion().getName() : named;
                patches.addAll(opening.getVersion().getPatchesList());
                for (String value : notes.getValuesList()) {
                    (value.startsWith(ExecutorVersion.REQUIREMENT) ? requirements : values).add(value);
                }
                skippedEvents.addAll(notes.getSkippedEventsList());
                stoppedTasks.putAll(notes.getStoppedTasksMap());
                postponedResults.putAll(notes.getPostponedResultsMap());
                replies.addAll(notes.getRepliesList());
                for (FailureAnswer answer : notes.getFailureAnswersList()) {
                    failureAnswers
                            .computeIfAbsent(answer.getCall(), absent -> new ArrayList<>())
                            .add(answer);
                }
            }
        }
        this.version = named;
        this.hasEnd = ends;
        this.executor = lowestExecutor;
        if (executor == 1) {
            uuids.clear();
        }
        this.isCut = isRerun || (steps == 1 && tasks.isEmpty() && !hasNoTasks);
    }

    /** The first id from this one on that no overwriting retry has used. */
    int placeFrom(int id) {
        return id > lastReplacement
                ? id
                : Math.min(lastReplacement + 1, Objects.requireNonNullElse(tasks.ceilingKey(id), Integer.MAX_VALUE));
    }

    /** No code has seen the events of that step. */
    private static List<HistoryEvent> withoutTermination(List<HistoryEvent> history) {
        boolean isTerminated = false;
        for (int i = history.size() - 1; i >= 0; i--) {
            isTerminated |= history.get(i).hasExecutionTerminated();
            if (history.get(i).hasWorkflowStarted()) {
                return isTerminated ? history.subList(0, i) : history;
            }
        }
        return history;
    }
}
