package dev.inlay.internal.workflow.core;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.RunCall;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;

/** One generation of a workflow: from its start until it ends or continues as new. */
public record WorkflowGeneration(String instanceId, long generation, ExecutionStartedEvent start) {

    /** How the names of the reminders for a start begin, also in daprd. */
    public static final String START_REMINDER = "start";

    /** Unlike the generation, it is not used again after a purge. */
    public String executionId() {
        return Events.executionId(start.getWorkflowInstance());
    }

    /** The one with which its history began. It differs only after a {@linkplain RetryPlan retry} that has kept a part of that. */
    public String firstExecutionId() {
        String first = start.getInlayNotes().getFirstExecutionId();
        return first.isEmpty() ? executionId() : first;
    }

    /** The id of its ticket for queues, which stays the same when it continues as new. */
    public String ticket() {
        return start.getInlayNotes().getTicket().isEmpty()
                ? firstExecutionId()
                : start.getInlayNotes().getTicket();
    }

    public String name() {
        return start.getName();
    }

    /** The default instance unless a workflow class has written the input. */
    public RunCall call() {
        return start.getInlayNotes().getRunCall();
    }

    public WorkflowInstance instance() {
        return WorkflowInstance.newBuilder()
                .setInstanceId(instanceId)
                .setExecutionId(StringValue.of(executionId()))
                .build();
    }

    /** Tells the reminders of this run from those of others. */
    public String shortId() {
        return Integer.toHexString(executionId().hashCode());
    }

    public String startReminder() {
        return START_REMINDER + "-" + shortId();
    }
}
