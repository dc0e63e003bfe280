package dev.inlay.internal.workflow.typed.executor;

import com.google.protobuf.StringValue;
import dev.inlay.codec.CodecException;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.declaration.Signature;
import dev.inlay.internal.workflow.typed.declaration.SignatureReader;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.FailureAnswers;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.internal.workflow.typed.history.NewEvents;
import dev.inlay.internal.workflow.typed.history.Recording;
import dev.inlay.protocol.internal.workflow.CompleteWorkflowAction;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.UpdateReply;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowFailure;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;

/** Runs the code of one run of a workflow on the thread of its caller: first on the history, then on each further step. It has no clock, and no input or output. */
public final class Interpreter implements AutoCloseable, Branches.Receiver {

    /** Who has the further events. */
    interface Engine {

        /**
         * The code waits. Returns the events of the next step, when this one is stored. An exception ends the code.
         *
         * @param isBusy whether an activity is running, so that they will probably come soon
         * @param threads those of the waiting branches
         */
        NewEvents exchange(WorkflowResponse step, boolean isBusy, int threads);
    }

    private final WorkflowGeneration run;
    private final Catalog catalog;
    private final RunCodec codec;
    private final Engine engine;
    private final WorkflowClass type;
    private final SignatureReader runReader;
    private final Abort abort = new Abort();
    private final Journal journal;
    private final Dispatcher dispatcher;
    private final Branches branches;
    private final Tasks tasks;
    private final FailureAnswers failures;
    private final Cancellation cancellation;
    private final RunEnd runEnd;
    private final Messages messages;
    private final LateMessages lateMessages;
    private final Flow flow;
    private final QueueEntry queue;
    private final LastSignals lastSignals;
    private final Deadline deadline;

    /** The raised events that have come while the run waits to continue as new. */
    private final List<HistoryEvent> forNextRun = new ArrayList<>();

    private @Nullable Object workflow;

    /** @throws StuckException if there is no class with the version of the history */
    Interpreter(Catalog catalog, WorkflowGeneration run, List<HistoryEvent> history, NewEvents added, Engine engine) {
        Recording recording = new Recording(history);
        this.run = run;
        this.catalog = catalog;
        this.engine = engine;
        this.type = VersionChoice.of(catalog, run, recording.version);
        this.runReader = catalog.readerOf(type, type.runHandler());
        this.journal = new Journal(recording, abort);
        ExecutorVersion version = new ExecutorVersion(recording, journal, abort);
        RunChecks checks = new RunChecks(type, journal, abort);
        this.codec = new RunCodec(catalog.codec(), version);
        this.lastSignals = new LastSignals(journal, recording, version, abort);
        this.dispatcher = new Dispatcher(journal, abort, lastSignals, this::awaitEvents);
        this.branches =
                new Branches(dispatcher, abort, version, this::onNewThread, catalog.waitingCode(), checks, this);
        this.failures = new FailureAnswers(type, recording, journal, abort);
        this.tasks = new Tasks(run, journal, dispatcher, branches, version, failures);
        this.cancellation = new Cancellation(run, journal, dispatcher, branches, version);
        this.runEnd = new RunEnd(run, journal, branches, cancellation, version);
        RunParts parts = new RunParts(
                type, abort, journal, version, dispatcher, branches, tasks, cancellation, runEnd, failures, checks);
        this.lateMessages = new LateMessages(parts);
        this.messages = new Messages(
                run,
                parts,
                lateMessages,
                codec,
                catalog.contracts(),
                recording,
                added.corrections().rejected());
        this.flow = new Flow(run, catalog, parts);
        this.queue = new QueueEntry(run, type.queue(), catalog.queueOf(type), parts, catalog.codec());
        this.deadline = new Deadline(run, parts);
        beginStep(added);
    }

    private void beginStep(NewEvents added) {
        NewEvents taken = added.taken();
        HistoryEvent refused = added.refusedSignal();
        if (refused != null) {
            journal.notes()
                    .setRefusedSignal(Events.fingerprint(refused))
                    .setUnseenEvents(added.events().size() - taken.events().size());
        }
        journal.events().add(taken);
        lateMessages.beginStep(taken);
        lastSignals.beginStep(added.corrections());
    }

    private void onNewThread(Runnable branch) {
        try {
            catalog.threads().execute(() -> {
                Flow.bind(flow);
                try {
                    branch.run();
                } finally {
                    Flow.bind(null);
                }
            });
        } catch (RuntimeException | OutOfMemoryError e) {
            // The step is retried, and the code must not see this.
            throw abort.raise(new IllegalStateException("there is no thread for a branch of the workflow", e));
        }
    }

    /**
     * Returns the last step. Throws a {@link StuckException}, a {@link Messages.Rejection}, a {@link Branches.Restart}, or what the engine has thrown.
     */
    WorkflowResponse run() {
        Flow.bind(flow);
        try {
            CompleteWorkflowAction.Builder end = outcome();
            abort.check();
            if (end.getWorkflowStatus() == OrchestrationStatus.ORCHESTRATION_STATUS_CONTINUED_AS_NEW) {
                queue.passOn();
                deadline.passOn();
            } else {
                queue.leave();
                lastSignals.end(run.instanceId(), queue.deferred());
            }
            journal.end(end);
            failures.checkAllRepeated();
            return journal.takeResponse(type.version());
        } catch (Throwable thrown) {
            throw Objects.requireNonNullElseGet(abort.reason(), () -> new CodeError(thrown, type).toStall());
        } finally {
            Flow.bind(null);
        }
    }

    private CompleteWorkflowAction.Builder outcome() throws Exception {
        try {
            workflow = dispatcher.readOnly(this::create);
            branches.setWorkflow(workflow);
            HistoryEvent start = dispatcher.nextEvent();
            deadline.begin();
            queue.enter(deadline::isFiredBy);
            lastSignals.beforeRunMethod(branches);
            return invoke(start.getExecutionStarted().getInput().getValue());
        } catch (WorkflowFailure failure) {
            journal.events().putBack(forNextRun);
            flow.fail();
            if (!cancellation.isCancelled() && lastSignals.hasWaited()) {
                lastSignals.retakeStepIfNeeded();
            }
            while (lastSignals.deliverAfterFailure(branches)) {
                flow.fail();
            }
            return CompleteWorkflowAction.newBuilder()
                    .setFailureDetails(failures.detailsOf(failure))
                    .setWorkflowStatus(
                            failure instanceof WorkflowCancellation
                                    ? OrchestrationStatus.ORCHESTRATION_STATUS_CANCELED
                                    : OrchestrationStatus.ORCHESTRATION_STATUS_FAILED);
        }
    }

    private CompleteWorkflowAction.Builder invoke(String input) throws Exception {
        try {
            Object result = type.run().invoke(Objects.requireNonNull(workflow), arguments(input));
            flow.checkIsNotContinuing();
            lateMessages.runMethodHasReturned();
            String json = type.run().writeResult(result, codec.toCallerOf(run));
            do {
                runEnd.finish(() -> {});
            } while (lastSignals.deliver(branches));
            runEnd.warnOfUnseenFailures();
            boolean isReadByParent = !json.isEmpty()
                    && run.start().hasParentInstance()
                    && catalog.codec().isOwn(run.start().getParentInstance().getAppID());
            return end(OrchestrationStatus.ORCHESTRATION_STATUS_COMPLETED, json)
                    .setInlayStamp(isReadByParent ? runReader.stamp() : "");
        } catch (Flow.Continuation next) {
            runEnd.finish(this::checkCanContinue);
            cancellation.throwIfInterrupted();
            runEnd.warnOfUnseenFailures();
            List<UpdateReply> replies = messages.lastReplies();
            journal.notes()
                    .clearReplies()
                    .addAllReplies(replies)
                    .putAllTags(flow.tags())
                    .setRunCall(next.call);
            return end(OrchestrationStatus.ORCHESTRATION_STATUS_CONTINUED_AS_NEW, next.input)
                    .addAllCarryoverEvents(forNextRun)
                    .addAllCarryoverEvents(journal.events().unseen());
        }
    }

    /** Signals go to the next run by now, so only a task can end the wait of a branch. */
    private void checkCanContinue() {
        if (dispatcher.openTasks() == (deadline.isOpen() ? 1 : 0) && !branches.hasOpenMessages()) {
            throw abort.misuse(
                    "continues as new while a function of WorkflowContext.async waits for a condition (cure: join or cancel its task before that)");
        }
    }

    private static CompleteWorkflowAction.Builder end(OrchestrationStatus status, String json) {
        CompleteWorkflowAction.Builder end = CompleteWorkflowAction.newBuilder().setWorkflowStatus(status);
        return json.isEmpty() ? end : end.setResult(StringValue.of(json));
    }

    private Object create() {
        try {
            return catalog.create(type, flow);
        } catch (Exception e) {
            throw abort.raise(new CodeError(e, type).toStall());
        }
    }

    private @Nullable Object[] arguments(String input) {
        try {
            return runReader.readArguments(run.call().getStamp(), input, codec);
        } catch (NotUnderstoodException e) {
            throw abort.raise(SignatureReader.stall("its input", e));
        } catch (CodecException e) {
            throw abort.raise(new StuckException(
                    StuckReason.MISMATCH,
                    "its input does not fit the parameters of the @Run method: " + e.getMessage()
                            + " (cure: deploy code that can read it, or terminate the workflow)"));
        }
    }

    @Override
    public boolean isExclusive(HistoryEvent raised) {
        WorkflowClass.Handler handler =
                type.handlerOfEvent(raised.getEventRaised().getName());
        // Behind a cancellation, a sender must get its answer while the holder waits for its attempt to stop.
        return handler != null && !handler.isConcurrent() && !cancellation.forbidsWork();
    }

    @Override
    public void receive(HistoryEvent event, boolean isOvertaken) {
        if (queue.takes(event)) {
            if (cancellation.isCancelled() && Events.isSignal(event)) {
                lateMessages.refuseIfPossible(event);
            }
            return;
        } else if (flow.isContinuing() && !Events.isCancellation(event)) {
            forNextRun.add(event);
            return;
        }
        messages.deliver(event, isOvertaken, Objects.requireNonNull(workflow));
    }

    private void awaitEvents() {
        failures.checkAllRepeated();
        cancellation.beforeCommit();
        String stall = tasks.stall();
        // Nothing is retried during a suspension, and a stall would hide it in the status.
        if (stall != null && !journal.events().isSuspended()) {
            journal.notes().setStall(stall);
        }
        // The engine goes on with other work on this thread.
        Flow.bind(null);
        try {
            beginStep(engine.exchange(journal.takeResponse(type.version()), tasks.isBusy(), branches.threads()));
        } catch (RuntimeException e) {
            throw abort.raise(e);
        } finally {
            Flow.bind(flow);
        }
    }

    @Override
    public void close() {
        branches.close();
    }

    /** While the code waits, or after its end. Returns JSON, and throws what the method throws. */
    public String query(Method asked, String arguments) {
        WorkflowClass.Handler handler = type.handler(asked);
        if (handler == null) {
            throw new WorkflowCallException(
                    WorkflowCallException.Reason.INVALID,
                    "version " + type.version() + " of the workflow '" + run.name() + "' has no query "
                            + asked.getName(),
                    null);
        }
        Signature signature = handler.signature();
        Flow.bind(flow);
        try {
            return dispatcher.readOnly(() -> {
                try {
                    Object result = signature.invoke(
                            Objects.requireNonNull(workflow), signature.readArguments(arguments, catalog.codec()));
                    return signature.writeResult(result, catalog.codec());
                } catch (Exception e) {
                    throw Exceptions.propagate(e);
                }
            });
        } catch (Abort.Signal step) {
            throw Objects.requireNonNull(abort.reason());
        } finally {
            Flow.bind(null);
        }
    }
}
