package dev.inlay.internal.workflow.activation;

import dev.inlay.internal.workflow.core.Step;
import dev.inlay.internal.workflow.core.StoredInstance;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.util.List;

/** Everything that can happen to an {@link Activation}. Each {@link Command} names the input that answers it. */
public sealed interface Input {

    /** @param number counts the messages of one activation from 1 */
    record MailboxMessage(long number, Request request) implements Input {}

    /** @param isIndexed whether the workflow needs a row in the search index */
    record Loaded(StoredInstance instance, boolean isIndexed) implements Input {}

    /** The store, the scheduler or the engine has failed. A write may still be executed, even much later. */
    record Failed(Throwable refusal) implements Input {}

    record SideEffectEnded(Command.Perform command) implements Input {}

    /** The inputs without data. */
    enum Signal implements Input {
        REMINDER_CREATED,
        STORE_SUCCEEDED,
        INDEX_UPDATED,
        FLUSH_TIMER_FIRED,
        WORKER_CONNECTED,
        CALLS_ENDED,
        DEACTIVATED
    }

    /** Is ignored if its step has been cancelled. */
    sealed interface OfStep extends Input {
        Step step();
    }

    record CrashCounted(Step step) implements OfStep {}

    record CodeReplied(Step step, WorkflowResponse response) implements OfStep {}

    /** @param refusedTasks the results of the tasks that cannot begin */
    record Dispatched(Step step, List<HistoryEvent> refusedTasks) implements OfStep {}

    record StepFailed(Step step, StuckException cause) implements OfStep {}
}
