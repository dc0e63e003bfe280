package dev.inlay.internal.workflow.typed.executor;

import com.google.protobuf.StringValue;
import dev.inlay.internal.workflow.core.ChildIds;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.history.FailureAnswers;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.protocol.internal.workflow.CreateChildWorkflowAction;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.RunCall;
import dev.inlay.protocol.internal.workflow.TimerOriginCreateTimer;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.workflow.ActivityOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Begins the activities, children and timers of a run. Only for the code of the workflow. */
final class Tasks {

    private final WorkflowGeneration run;
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final Branches branches;
    private final Retries retries;
    private final FailureAnswers failures;
    private boolean isAdmitted;

    Tasks(
            WorkflowGeneration run,
            Journal journal,
            Dispatcher dispatcher,
            Branches branches,
            ExecutorVersion version,
            FailureAnswers failures) {
        this.failures = failures;
        this.retries = new Retries(journal, version);
        this.run = run;
        this.journal = journal;
        this.dispatcher = dispatcher;
        this.branches = branches;
    }

    /** @param appId empty for this application */
    ActivityCall activity(ActivityMethod activity, String appId, String input, String stamp, ActivityOptions options) {
        return begin(new ActivityCall.Request(
                activity.with(options), appId, input, stamp, branches.current().isCompensating, options));
    }

    /** For an activity of Inlay itself, which the {@code @Run} method owns. */
    Outcome ownActivity(ActivityMethod activity, String input, boolean isProtected) {
        ActivityCall call = activity(activity, "", input, "", ActivityOptions.defaults());
        branches.add(new OpenCall(call.taskId(), branches.root, isProtected, call));
        return call.outcome();
    }

    private ActivityCall begin(ActivityCall.Request request) {
        ActivityCall call = new ActivityCall(request, journal, dispatcher, retries, failures);
        call.outcome().onEnd(() -> retries.stalled.remove(call));
        call.begin(run);
        return call;
    }

    /** @param id empty for one that no other child of this workflow has, also in another run */
    ChildCall child(WorkflowClass type, RunCall call, String id, String input) {
        String childId = journal.isDecided() && journal.nextRecorded().hasChildWorkflowInstanceCreated()
                ? journal.nextRecorded().getChildWorkflowInstanceCreated().getInstanceId()
                : id.isEmpty() ? ChildIds.of(run.instanceId(), run.generation(), journal.nextId()) : id;
        WorkflowAction.Builder action = WorkflowAction.newBuilder();
        CreateChildWorkflowAction.Builder child = action.getCreateChildWorkflowBuilder()
                .setName(journal.nameOfChild(type.storedName()))
                .setInlayRunCall(call)
                .setInstanceId(childId)
                .setInlayNeedsNewId(!id.isEmpty())
                .setInlaySkipsQueue(isAdmitted || run.start().getInlaySkipsQueue());
        if (!input.isEmpty()) {
            child.setInput(StringValue.of(input));
        }
        if (!type.appId().isEmpty()) {
            action.getRouterBuilder().setTargetAppID(type.appId());
        }
        return new ChildCall(action, dispatcher, failures, this::begin);
    }

    /** Returns its id. */
    int timer(Duration delay, Outcome outcome) {
        return dispatcher.beginTimer(
                delay,
                CreateTimerAction.newBuilder().setCreateTimer(TimerOriginCreateTimer.getDefaultInstance()),
                () -> outcome.complete(""));
    }

    /** The workflow has a permit of a queue, so its children must not wait for one. */
    void admitted() {
        isAdmitted = true;
    }

    /** Whether the next event will probably come soon. */
    boolean isBusy() {
        int children = 0;
        for (OpenCall call : branches.calls()) {
            if (call.work() instanceof ActivityCall activity && !activity.isInBackoff()) {
                return true;
            } else if (call.work() instanceof ChildCall && ++children > 1) {
                return true;
            }
        }
        return false;
    }

    /** Why the workflow is shown as stalled, although it goes on; null if it is not. */
    @Nullable String stall() {
        return retries.stall();
    }
}
