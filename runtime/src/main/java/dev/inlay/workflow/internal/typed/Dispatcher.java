package dev.inlay.workflow.internal.typed;

import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.time.Durations;
import dev.inlay.workflow.internal.core.Events;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives the open tasks of a workflow their results, one event at a time. So the code sees the same order in each replay, however the events were
 * divided into steps. Only for the code of the workflow.
 */
final class Dispatcher {

    private final Journal journal;
    private final Abort abort;
    private final Runnable awaitEvents;
    private final Map<Integer, Consumer<HistoryEvent>> open = new HashMap<>();
    private boolean isReadOnly;

    /** @param awaitEvents returns when the journal has more */
    Dispatcher(Journal journal, Abort abort, Runnable awaitEvents) {
        this.journal = journal;
        this.abort = abort;
        this.awaitEvents = awaitEvents;
    }

    /** Begins a task, and returns its id. */
    int begin(WorkflowAction.Builder action, Consumer<HistoryEvent> onResult) {
        int id = journal.begin(action);
        open.put(id, onResult);
        return id;
    }

    /** @param timer has its name and origin */
    int beginTimer(Duration delay, CreateTimerAction.Builder timer, Runnable onFired) {
        Instant due = journal.now().plus(delay.isNegative() ? Duration.ZERO : Durations.boundedTtl(delay));
        return begin(
                WorkflowAction.newBuilder().setCreateTimer(timer.setFireAt(Events.timestamp(due))),
                fired -> onFired.run());
    }

    /** Has no effect after the timer has fired. */
    void cancelTimer(int id) {
        if (open.remove(id) != null) {
            journal.cancelTimer(id);
        }
    }

    /** The result of the task is ignored. */
    void forget(int id) {
        open.remove(id);
    }

    HistoryEvent nextEvent() {
        HistoryEvent event = journal.next();
        while (event == null) {
            awaitEvents.run();
            event = journal.next();
        }
        return event;
    }

    void resolve(HistoryEvent result) {
        int task = Objects.requireNonNull(Events.resolvedTask(result));
        journal.checkIsBegun(task);
        Consumer<HistoryEvent> waiting = open.remove(task);
        if (waiting != null) {
            waiting.accept(result);
        }
    }

    boolean hasOpenTasks() {
        return !open.isEmpty();
    }

    /** For a condition, a query or the code of {@code once}, which may take no step. */
    <T extends @Nullable Object> T readOnly(Supplier<T> code) {
        boolean outer = isReadOnly;
        isReadOnly = true;
        try {
            return code.get();
        } finally {
            isReadOnly = outer;
            abort.check();
        }
    }

    boolean isReadOnly() {
        return isReadOnly;
    }

    void checkMayChange() {
        abort.check();
        if (isReadOnly) {
            throw abort.misuse(
                    "takes a step in a condition, a @Query method or WorkflowContext.once (cure: only read fields there)");
        }
    }
}
