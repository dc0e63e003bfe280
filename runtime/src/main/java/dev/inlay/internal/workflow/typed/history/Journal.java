package dev.inlay.internal.workflow.typed.history;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.typed.declaration.StoredName;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.StepNotes;
import dev.inlay.protocol.internal.workflow.StopReason;
import dev.inlay.protocol.internal.workflow.TimerOriginCreateTimer;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares what the code of a workflow asks for with the history while it replays, and afterwards collects that for the next commit. Only for the
 * code of the workflow.
 */
public final class Journal {

    /** The name of the cancelled timer that stands for a withdrawn task, so that the later tasks keep their ids. */
    private static final String WITHDRAWN = "cancelled before it began";

    private final Recording recording;
    private final Abort abort;
    private final EventFeed events;
    private final Set<Integer> withdrawn = new HashSet<>();

    private WorkflowResponse.Builder response = WorkflowResponse.newBuilder();
    private boolean isVersionReported;
    private int nextId;

    public Journal(Recording recording, Abort abort) {
        this.recording = recording;
        this.abort = abort;
        this.events = new EventFeed(recording, abort, () -> {
            checkCaughtUp("waits");
            recording.tasks.clear();
        });
    }

    public EventFeed events() {
        return events;
    }

    private void checkCaughtUp(String deed) {
        HistoryEvent left = recording.tasks.get(nextId);
        if (left != null) {
            throw differs(left, deed);
        } else if (!recording.uuids.isEmpty() && !recording.isCut) {
            throw uuidDiffers();
        } else if (!recording.values.isEmpty()) {
            throw abort.mismatch("the history has a value of WorkflowContext.once that the code does not ask for");
        }
    }

    /** To be called for each result. */
    public void checkIsBegun(int taskId) {
        if (taskId >= nextId) {
            checkCaughtUp("waits");
        }
    }

    private Abort.Signal differs(HistoryEvent task, String deed) {
        String recorded = describe(
                task.hasTimerCreated() && !task.hasInlayRetry(),
                activityOf(task),
                task.getChildWorkflowInstanceCreated().getName());
        return abort.mismatch(
                "step " + task.getEventId() + " is " + recorded + " in the history, but the code " + deed);
    }

    private static String activityOf(HistoryEvent task) {
        return task.hasTaskScheduled()
                ? task.getTaskScheduled().getName()
                : task.getInlayRetry().getActivity();
    }

    private static String describe(boolean isTimer, String activity, String child) {
        return isTimer
                ? "a timer"
                : child.isEmpty() ? "the activity '" + activity + "'" : "the child workflow '" + child + "'";
    }

    /** Whether the history says which task comes next, if any. Then that counts, and not the settings of today. */
    public boolean isDecided() {
        return isReplaying() && !(recording.isCut && !recording.tasks.containsKey(nextId));
    }

    /** The task that the history has next; the default instance if it has none. */
    public HistoryEvent nextRecorded() {
        return recording.tasks.getOrDefault(nextId, HistoryEvent.getDefaultInstance());
    }

    public int nextId() {
        return nextId;
    }

    /** The name for the next activity: the one that the history has, if that means the same. */
    public String nameOfActivity(StoredName name) {
        return isDecided() ? name.replaying(activityOf(nextRecorded())) : name.declared();
    }

    /** The same for a child. */
    public String nameOfChild(StoredName name) {
        return isDecided()
                ? name.replaying(
                        nextRecorded().getChildWorkflowInstanceCreated().getName())
                : name.declared();
    }

    /** Begins a task, and returns its id. */
    public int begin(WorkflowAction.Builder action) {
        if (isDecided()) {
            compare(action, recording.tasks.get(nextId));
        } else {
            response.addActions(action.setId(nextId));
        }
        return takeId();
    }

    private int takeId() {
        int id = nextId;
        nextId = recording.placeFrom(id + 1);
        return id;
    }

    /** Takes the next task of the history, which is a retry that has overwritten earlier tasks of this activity. */
    public HistoryEvent takeRetry(String activity) {
        HistoryEvent task = nextRecorded();
        if (!activityOf(task).equals(activity)) {
            throw differs(task, "asks for " + describe(false, activity, ""));
        } else if (task.getTimerCreated().getName().equals(WITHDRAWN)) {
            withdrawn.add(task.getEventId());
        }
        takeId();
        return task;
    }

    private void compare(WorkflowAction.Builder action, @Nullable HistoryEvent task) {
        String activity = action.getScheduleTask().getName();
        String child = action.getCreateChildWorkflow().getName();
        if (task == null) {
            throw abort.mismatch("the code takes " + describe(action.hasCreateTimer(), activity, child) + " as step "
                    + nextId + ", where the history has none");
        } else if (task.hasInlayRetry()) {
            throw differs(task, "asks for " + describe(action.hasCreateTimer(), activity, child));
        } else if (!action.hasCreateTimer() && task.getTimerCreated().getName().equals(WITHDRAWN)) {
            withdrawn.add(nextId);
        } else if (task.hasTimerCreated() != action.hasCreateTimer()
                || !task.getTaskScheduled().getName().equals(activity)
                || !task.getChildWorkflowInstanceCreated().getName().equals(child)) {
            throw differs(task, "asks for " + describe(action.hasCreateTimer(), activity, child));
        }
    }

    public void cancelTimer(int id) {
        if (!isDecided()) {
            notes().addCancelledTimers(id);
        }
    }

    /** Takes an activity or a child back if it is not stored yet. Returns whether it never begins. */
    public boolean withdraw(int id) {
        int index = indexInStep(id);
        if (index >= 0 && withdrawn.add(id)) {
            WorkflowAction task = response.getActions(index);
            WorkflowAction.Builder action = WorkflowAction.newBuilder().setId(id);
            CreateTimerAction.Builder timer =
                    action.getCreateTimerBuilder().setName(WITHDRAWN).setFireAt(Events.timestamp(now()));
            if (task.hasInlayRetry()) {
                timer.getActivityRetryBuilder()
                        .setTaskExecutionId(task.getScheduleTask().getTaskExecutionId());
                action.setInlayRetry(task.getInlayRetry().toBuilder()
                        .setActivity(task.getScheduleTask().getName()));
            } else {
                timer.setCreateTimer(TimerOriginCreateTimer.getDefaultInstance());
            }
            response.setActions(index, action);
            notes().addCancelledTimers(id);
        }
        return isWithdrawn(id);
    }

    public boolean isWithdrawn(int id) {
        return withdrawn.contains(id);
    }

    /** Negative for a task that is stored. */
    private int indexInStep(int id) {
        return id < nextId ? response.getActionsCount() - (nextId - id) : -1;
    }

    /** Asks an attempt that an earlier step has scheduled to stop. */
    public void stop(int id, StopReason reason) {
        if (!isDecided()
                && indexInStep(id) < 0
                && reason.compareTo(recording.stoppedTasks.getOrDefault(id, StopReason.STOP_REASON_NONE)) > 0) {
            recording.stoppedTasks.put(id, reason);
            notes().putStoppedTasks(id, reason);
        }
    }

    /** Records a call of {@code uuid}, because an added or removed one would change all later results. Returns the salt that it has had. */
    public String uuid(String salt) {
        Recording.UuidCall recorded = recording.uuids.peek();
        if (recorded == null && !isDecided()) {
            notes().addUuidPlaces(nextId).setUuidSalt(salt);
            return salt;
        } else if (recorded == null || recording.placeFrom(recorded.place()) != nextId) {
            throw uuidDiffers();
        }
        return recording.uuids.remove().salt();
    }

    private Abort.Signal uuidDiffers() {
        Recording.UuidCall recorded = recording.uuids.peek();
        return abort.mismatch("the calls of WorkflowContext.uuid before step "
                + (recorded == null ? nextId : Math.min(nextId, recorded.place()))
                + " differ from those in the history");
    }

    /** @param code returns JSON */
    public String once(Supplier<String> code) {
        if (!recording.values.isEmpty()) {
            return recording.values.remove();
        } else if (isDecided()) {
            throw abort.mismatch(
                    "the code calls WorkflowContext.once before step " + nextId + ", where the history has no value");
        }
        String value = code.get();
        notes().addValues(value);
        return value;
    }

    /** For the first question about a patch. */
    public boolean patched(String name) {
        if (!isReplaying() && events.reachedPatches.add(name)) {
            recording.patches.add(name);
        }
        return events.reachedPatches.contains(name);
    }

    /** Of the step that is not stored yet. */
    public StepNotes.Builder notes() {
        return response.getInlayNotesBuilder();
    }

    public void end(CompleteWorkflowAction.Builder end) {
        if (isReplaying()) {
            checkCaughtUp("ends");
            if (!recording.hasEnd && !recording.isCut) {
                throw abort.mismatch("the code ends where the history goes on");
            }
        }
        response.addActionsBuilder().setId(nextId++).setCompleteWorkflow(end);
    }

    /**
     * What the code has decided since the last call. It has all patches of the history, so that one can be removed from the code.
     *
     * @param version of the class; only the first step stores it
     */
    public WorkflowResponse takeResponse(int version) {
        if (!recording.patches.isEmpty()) {
            response.getVersionBuilder().addAllPatches(recording.patches);
        }
        if (recording.version.isEmpty() && !isVersionReported) {
            isVersionReported = true;
            response.getVersionBuilder().setName(Integer.toString(version));
            if (response.getActionsCount() == 0) {
                notes().setHasNoTasks(true);
            }
        }
        if (recording.executor > 1) {
            notes().setExecutorVersion(recording.executor);
        }
        WorkflowResponse taken = response.build();
        response = WorkflowResponse.newBuilder();
        return taken;
    }

    public Instant now() {
        return events.now();
    }

    public boolean isReplaying() {
        return events.isReplaying();
    }
}
