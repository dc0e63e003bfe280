package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.AttemptIds;
import dev.inlay.protocol.internal.workflow.BackendWorkflowState;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.StopReason;
import dev.inlay.protocol.internal.workflow.StopReasons;
import dev.inlay.workflow.internal.core.Arrival;
import dev.inlay.workflow.internal.core.Instance;
import dev.inlay.workflow.internal.core.StopRules;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * A request in the mailbox of a workflow.
 *
 * @param number counts the letters of one activation
 * @param sender waits for the acknowledgement; null for an event that the workflow has given itself
 */
record Letter(long number, Content content, @Nullable MonoSink<Void> sender) {

    /** What is asked for. */
    sealed interface Content {}

    /** @param start begins a run for the event if none is open */
    record Event(Arrival arrival, @Nullable HistoryEvent start) implements Content {
        Event(Arrival arrival) {
            this(arrival, null);
        }
    }

    /** @param executionId of the run that has failed */
    record Retry(String executionId) implements Content {}

    /** A guard, or a reminder by which daprd runs the inbox. */
    record Wake(String reminder) implements Content {}

    /**
     * @param force also if the workflow has not ended
     * @param isWithParent whether the parent is purged too, and so needs no result
     */
    record Purge(boolean force, boolean isWithParent, boolean isByRetention) implements Content {}

    /** Is acknowledged if the workflow has the result of this task, and refused otherwise. */
    record Inquiry(HistoryEvent task, long generation) implements Content {}

    /** @param answer is complete when the letter is acknowledged */
    record StopCheck(AttemptIds question, StopReasons.Builder answer) implements Content {

        static Mono<StopReasons> ask(WorkflowActor workflow, AttemptIds question) {
            StopReasons.Builder answer = StopReasons.newBuilder();
            return workflow.receive(new StopCheck(question, answer)).then(Mono.fromSupplier(answer::build));
        }

        /** Fills in the answer. */
        boolean findsStopIn(Instance instance) {
            answer.clear();
            question.getAttemptsList().forEach(attempt -> answer.addReasons(StopRules.reasonFor(attempt, instance)));
            return answer.getReasonsList().stream().anyMatch(reason -> reason != StopReason.STOP_REASON_NONE);
        }
    }

    record Fork(BackendWorkflowState state) implements Content {}

    void acknowledge() {
        if (sender != null) {
            sender.success();
        }
    }

    void refuse(Throwable reason) {
        if (sender != null) {
            sender.error(reason);
        }
    }
}
