package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.support.Durations;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.protocol.internal.workflow.CreateTimerAction;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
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
    private final LastSignals lastSignals;
    private final Runnable awaitEvents;
    private final Map<Integer, Consumer<HistoryEvent>> open = new HashMap<>();
    private boolean isReadOnly;
    private int replacements;
    private long changes;

    /** @param awaitEvents returns when the journal has more */
    Dispatcher(Journal journal, Abort abort, LastSignals lastSignals, Runnable awaitEvents) {
        this.journal = journal;
        this.abort = abort;
        this.lastSignals = lastSignals;
        this.awaitEvents = awaitEvents;
    }

    /** Begins a task, and returns its id. */
    int begin(WorkflowAction.Builder action, Consumer<HistoryEvent> onResult) {
        int id = journal.begin(action);
        replacements += action.hasInlayRetry() ? 1 : 0;
        expect(id, onResult);
        return id;
    }

    /** For a task that has begun. */
    void expect(int id, Consumer<HistoryEvent> onResult) {
        open.put(id, onResult);
    }

    /** @param timer has its name and origin */
    int beginTimer(Duration delay, CreateTimerAction.Builder timer, Runnable onFired) {
        return begin(timer(delay, timer), fired -> onFired.run());
    }

    WorkflowAction.Builder timer(Duration delay, CreateTimerAction.Builder timer) {
        Instant due = journal.now().plus(delay.isNegative() ? Duration.ZERO : Durations.boundedTtl(delay));
        return WorkflowAction.newBuilder().setCreateTimer(timer.setFireAt(Events.timestamp(due)));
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
        while (true) {
            HistoryEvent event = journal.events().next();
            if (event == null) {
                awaitEvents.run();
            } else if (!lastSignals.postpones(event)) {
                return event;
            }
        }
    }

    /** Returns false if a retry overwrites the task. A replay does not have such a result, so no code may run because of it. */
    boolean resolve(HistoryEvent result) {
        if (result.hasExecutionResumed()) {
            return true;
        }
        int before = replacements;
        int task = Objects.requireNonNull(Events.resolvedTask(result));
        journal.checkIsBegun(task);
        Consumer<HistoryEvent> waiting = open.remove(task);
        if (waiting != null) {
            waiting.accept(result);
        }
        return replacements == before;
    }

    int openTasks() {
        return open.size();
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
        changes++;
    }

    /** Grows whenever the code takes a step, waits, or uses its context for more than reading. */
    long changes() {
        return changes;
    }
}
