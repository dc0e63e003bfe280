package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.history.Corrections;
import dev.inlay.internal.workflow.typed.history.NewEvents;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.WorkflowAction;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * One run of a workflow on a thread of its own. The thread is parked between two steps, so the next one needs no replay. One step at a time;
 * {@link #stop} is for any thread.
 */
final class Execution implements Interpreter.Engine {

    /** Is told when the code waits, before the engine has the step. */
    interface Parking {

        /** For the parameters, see {@link Interpreter.Engine#exchange} */
        void park(Execution execution, boolean isBusy, int threads);
    }

    /** @param stored the events of the history from the index {@code from} on */
    private record Request(int from, List<HistoryEvent> stored, NewEvents added, MonoSink<WorkflowResponse> reply) {}

    private final Catalog catalog;
    private final WorkflowGeneration run;
    private final Parking parking;

    /** Empty for the end. */
    private final BlockingQueue<Optional<Request>> requests = new LinkedBlockingQueue<>();

    // Only for the one who has taken this execution for a step.
    private int knownEvents;
    private List<HistoryEvent> lastAdded = List.of();
    private @Nullable HistoryEvent firstEvent;
    private boolean isStarted;

    /** The id of a retry by which the last step overwrites a task; otherwise 0. */
    private volatile int replacement;

    // Only for its thread.
    private final List<HistoryEvent> history = new ArrayList<>();
    private @Nullable Request current;

    // Guarded by this.
    private @Nullable Thread inCode;
    private boolean isStopped;

    Execution(Catalog catalog, WorkflowGeneration run, Parking parking) {
        this.catalog = catalog;
        this.run = run;
        this.parking = parking;
    }

    String instanceId() {
        return run.instanceId();
    }

    /** Whether the last step of this execution is the last one of the history. The engine keeps the objects of the events that it commits. */
    @SuppressWarnings("ReferenceEquality")
    boolean continues(WorkflowTask workflowTask) {
        List<HistoryEvent> past = workflowTask.past();
        if (replacement > 0) {
            return !isStopped()
                    && !past.isEmpty()
                    && past.get(0) == firstEvent
                    && past.stream().anyMatch(event -> event.getEventId() == replacement && event.hasInlayRetry());
        }
        int end = knownEvents + lastAdded.size();
        return !isStopped()
                && past.size() >= end
                && past.get(end - 1) == lastAdded.get(lastAdded.size() - 1)
                && !Events.any(past.subList(end, past.size()), HistoryEvent::hasWorkflowStarted);
    }

    /** Reads the workflow task at once, and runs the code when the result is subscribed to. */
    Mono<WorkflowResponse> step(WorkflowTask workflowTask) {
        int from = replacement > 0 ? 0 : knownEvents;
        NewEvents added = new NewEvents(workflowTask.added(), workflowTask.unacknowledged(), new Corrections());
        firstEvent = workflowTask.past().isEmpty() ? null : workflowTask.past().get(0);
        List<HistoryEvent> stored = List.copyOf(
                workflowTask.past().subList(from, workflowTask.past().size()));
        knownEvents = workflowTask.past().size();
        lastAdded = workflowTask.added();
        boolean isFirst = !isStarted;
        isStarted = true;
        return Mono.create(reply -> {
            requests.add(Optional.of(new Request(from, stored, added, reply)));
            if (isFirst) {
                catalog.threads().execute(this::work);
            }
        });
    }

    /** Ends the code where it waits, and interrupts code that blocks. */
    synchronized void stop() {
        isStopped = true;
        requests.add(Optional.empty());
        if (inCode != null) {
            inCode.interrupt();
        }
    }

    synchronized boolean isStopped() {
        return isStopped;
    }

    private void work() {
        try {
            awaitRequest();
            WorkflowResponse last = interpret();
            leaveCode().ifPresent(reply -> reply.success(last));
        } catch (RuntimeException | Error e) {
            if (e instanceof StuckException && e.getCause() != null && isFirstStall()) {
                LoggerFactory.getLogger(Execution.class)
                        .error("The code of the workflow '{}' has thrown an exception", run.instanceId(), e.getCause());
            }
            leaveCode().ifPresent(reply -> reply.error(e instanceof Error ? new IllegalStateException(e) : e));
        }
    }

    private boolean isFirstStall() {
        return history.isEmpty() || !history.get(history.size() - 1).hasExecutionStalled();
    }

    private WorkflowResponse interpret() {
        while (true) {
            try (Interpreter code = new Interpreter(
                    catalog, run, history, Objects.requireNonNull(current).added(), this)) {
                return code.run();
            } catch (Branches.Restart again) {
                // The catalog or the corrections now say what to do differently.
            } catch (Messages.Rejection update) {
                Objects.requireNonNull(current)
                        .added()
                        .corrections()
                        .rejected()
                        .put(update.reply.getId(), update.reply);
            }
        }
    }

    @Override
    public NewEvents exchange(WorkflowResponse step, boolean isBusy, int threads) {
        replacement = 0;
        for (WorkflowAction action : step.getActionsList()) {
            if (action.hasInlayRetry()) {
                replacement = action.getId();
            }
        }
        Optional<MonoSink<WorkflowResponse>> waiting = leaveCode();
        parking.park(this, isBusy, threads);
        waiting.ifPresent(reply -> reply.success(step));
        return awaitRequest().added();
    }

    /** Returns who waits for the step. The engine goes on on this thread, and must not get an interrupt that was meant for the code. */
    private synchronized Optional<MonoSink<WorkflowResponse>> leaveCode() {
        inCode = null;
        Thread.interrupted();
        Optional<MonoSink<WorkflowResponse>> waiting =
                Optional.ofNullable(current).map(Request::reply);
        current = null;
        return waiting;
    }

    private Request awaitRequest() {
        try {
            Request request = requests.take().orElseThrow(CancellationException::new);
            history.subList(request.from(), history.size()).clear();
            history.addAll(request.stored());
            synchronized (this) {
                current = request;
                inCode = Thread.currentThread();
            }
            return request;
        } catch (InterruptedException shutdown) {
            throw new CancellationException();
        }
    }
}
