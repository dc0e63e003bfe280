package dev.inlay.internal.workflow.core;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.StringValue;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class CarryoverTests {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final HistoryEvent START = Events.at(NOW)
            .setExecutionStarted(ExecutionStartedEvent.newBuilder().setName("Sum"))
            .build();

    // The timestamps are those of the senders, and say nothing about the order of arrival.
    private static final HistoryEvent FIRST = raised("1", 30);
    private static final HistoryEvent SECOND = raised("2", 10);
    private static final HistoryEvent THIRD = raised("3", 20);

    @Test
    void eventsThatAWorkerShufflesReachTheNextGenerationInTheOrderOfTheirArrival() {
        assertThat(eventsOfNextGeneration(List.of(THIRD, FIRST, SECOND))).containsExactly(FIRST, SECOND, THIRD);
        assertThat(eventsOfNextGeneration(List.of(THIRD, SECOND))).containsExactly(SECOND, THIRD);
    }

    @Test
    void copiesOfEventsKeepTheOrderOfTheWorker() {
        List<HistoryEvent> copies = List.of(raised("3", 42), raised("1", 41), raised("1", 41));

        assertThat(eventsOfNextGeneration(copies)).isEqualTo(copies);
    }

    private static List<HistoryEvent> eventsOfNextGeneration(List<HistoryEvent> carryover) {
        Step step = new Step(
                new StoredInstance("a"),
                List.of(START, FIRST, SECOND, THIRD),
                new Step.Rules("shop", "default", 4096, name -> false),
                NOW);
        step.reply(
                WorkflowResponse.newBuilder()
                        .addActions(WorkflowAction.newBuilder()
                                .setCompleteWorkflow(CompleteWorkflowAction.newBuilder()
                                        .setWorkflowStatus(OrchestrationStatus.ORCHESTRATION_STATUS_CONTINUED_AS_NEW)
                                        .addAllCarryoverEvents(carryover)))
                        .build(),
                NOW);
        return step.workflowTask().added().stream()
                .filter(HistoryEvent::hasEventRaised)
                .toList();
    }

    private static HistoryEvent raised(String input, int second) {
        return Events.at(NOW.plusSeconds(second))
                .setEventRaised(EventRaisedEvent.newBuilder().setName("add").setInput(StringValue.of(input)))
                .build();
    }
}
