package dev.inlay.internal.workflow.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.core.SideEffect.Kind;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.ExecutionCompletedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import dev.inlay.protocol.internal.workflow.WorkflowStartedEvent;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SideEffectPlannerTests {

    private static final HistoryEvent STEP = Events.at(Instant.EPOCH)
            .setWorkflowStarted(WorkflowStartedEvent.getDefaultInstance())
            .build();
    private static final HistoryEvent START = Events.at(Instant.EPOCH)
            .setExecutionStarted(ExecutionStartedEvent.newBuilder().setName("order"))
            .build();

    private static HistoryEvent activity(int id, String executionId) {
        return Events.at(Instant.EPOCH)
                .setEventId(id)
                .setTaskScheduled(TaskScheduledEvent.newBuilder().setTaskExecutionId(executionId))
                .build();
    }

    private static HistoryEvent resultOf(HistoryEvent activity) {
        return Events.result(activity, ActivityResponse.getDefaultInstance(), Instant.EPOCH);
    }

    private static StoredInstance stored(List<HistoryEvent> history, List<HistoryEvent> inbox) {
        return new StoredInstance("a", new Commit(1, history, inbox, null, null));
    }

    @Test
    void aResultOfAnotherExecutionInTheInboxDoesNotSettleAnActivity() {
        HistoryEvent task = activity(0, "second");

        StoredInstance instance = stored(List.of(STEP, START, task), List.of(resultOf(activity(0, "first"))));

        assertThat(SideEffectPlanner.all(instance))
                .extracting(SideEffect::event)
                .containsExactly(task);
        assertThat(new Admission(instance, 1 << 20).judge(Arrival.of(resultOf(task))))
                .isEqualTo(Admission.Verdict.ACCEPT);
        assertThat(SideEffectPlanner.all(stored(List.of(STEP, START, task), List.of(resultOf(task)))))
                .isEmpty();
    }

    @Test
    void aWorkflowThatHasEndedOwesTheActivitiesOfItsLastStepOnly() {
        HistoryEvent last = activity(1, "");
        HistoryEvent end = Events.at(Instant.EPOCH)
                .setEventId(2)
                .setExecutionCompleted(ExecutionCompletedEvent.getDefaultInstance())
                .build();

        StoredInstance instance = stored(List.of(STEP, START, activity(0, ""), STEP, last, end), List.of());

        assertThat(SideEffectPlanner.all(instance))
                .filteredOn(owed -> owed.kind() == Kind.RUN_ACTIVITY)
                .extracting(SideEffect::event)
                .containsExactly(last);
    }
}
