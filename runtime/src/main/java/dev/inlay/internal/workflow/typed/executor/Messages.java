package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.client.SignalCheck;
import dev.inlay.internal.workflow.typed.declaration.SignatureReader;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.declaration.WorkflowContracts;
import dev.inlay.internal.workflow.typed.history.Abort;
import dev.inlay.internal.workflow.typed.history.Journal;
import dev.inlay.internal.workflow.typed.history.Recording;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.MethodCall;
import dev.inlay.protocol.internal.workflow.UpdateReply;
import dev.inlay.workflow.Update;
import dev.inlay.workflow.WorkflowFailure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Passes raised events to the signal and update methods of a workflow. Only for the code of the workflow. */
public final class Messages {

    /** The name of the event that cancels a workflow. */
    static final String CANCEL = Events.CANCEL;

    /** The type in the reply to an update that has come after the {@code @Run} method has returned. No class has this name. */
    public static final String TOO_LATE = "inlay.workflow-ended";

    /** Of the replies that the next run keeps, for senders that are still waiting or retry. */
    private static final int MAX_CARRIED_BYTES = 64 << 10;

    /** An update has thrown an exception, and may have changed fields. So the code is run again, without it. */
    static final class Rejection extends RuntimeException {

        private static final long serialVersionUID = 1;

        final UpdateReply reply;

        Rejection(UpdateReply reply) {
            super(null, null, false, false);

            this.reply = reply;
        }
    }

    private final WorkflowGeneration run;
    private final WorkflowClass type;
    private final JsonCodec codec;
    private final WorkflowContracts contracts;
    private final Journal journal;
    private final Recording recording;
    private final Abort abort;
    private final RunParts parts;
    private final LateMessages late;
    private final Map<String, UpdateReply> rejected;
    private final Set<String> updateIds = new HashSet<>();
    private int nextPlace;

    /** @param rejected what earlier tries of this step have found, by the ids of the updates */
    Messages(
            WorkflowGeneration run,
            RunParts parts,
            LateMessages late,
            JsonCodec codec,
            WorkflowContracts contracts,
            Recording recording,
            Map<String, UpdateReply> rejected) {
        this.run = run;
        this.parts = parts;
        this.late = late;
        this.type = parts.type();
        this.codec = codec;
        this.contracts = contracts;
        this.journal = parts.journal();
        this.recording = recording;
        this.abort = parts.abort();
        this.rejected = rejected;
        run.start().getInlayNotes().getRepliesList().forEach(reply -> updateIds.add(reply.getId()));
    }

    /** @param isOvertaken see {@link Branches.Receiver#receive} */
    void deliver(HistoryEvent raised, boolean isOvertaken, Object workflow) {
        EventRaisedEvent event = raised.getEventRaised();
        int place = nextPlace++;
        String updateId = event.getInlayCall().getUpdateId();
        boolean isRepetition = !updateId.isEmpty() && !updateIds.add(updateId);
        if (isRepetition || recording.skippedEvents.contains(place)) {
            return;
        }
        UpdateReply rejection = rejectionOf(updateId);
        WorkflowClass.Handler handler = type.handlerOfEvent(event.getName());
        if (rejection != null) {
            journal.notes().addSkippedEvents(place);
            reply(rejection);
        } else if (event.getName().equals(CANCEL)) {
            parts.cancellation().cancelWorkflow();
        } else if (handler == null) {
            refuse(event, place, "has no method");
        } else if (!event.hasInlayCall()
                && event.getInput().getValue().isEmpty()
                && !handler.signature().parameters().isEmpty()) {
            refuse(event, place, "has no data for the parameters of its method");
        } else {
            @Nullable Object[] arguments;
            try {
                arguments = contracts
                        .readerOf(handler)
                        .readArguments(
                                event.getInlayCall().getStamp(),
                                event.getInput().getValue(),
                                codec);
            } catch (NotUnderstoodException e) {
                if (updateId.isEmpty() || isForThisVersion(event)) {
                    throw abort.raise(SignatureReader.stall(describe(event), e));
                }
                refuse(event, place, "would be misread, because " + e.reason());
                return;
            } catch (CodecException e) {
                refuse(event, place, "does not fit the parameters of its method: " + e.getMessage());
                return;
            }
            if (!late.start(raised, handler, isOvertaken, () -> call(handler, workflow, arguments, updateId))) {
                throw abort.raise(new Rejection(UpdateReply.newBuilder()
                        .setId(updateId)
                        .setErrorType(TOO_LATE)
                        .setErrorMessage(Refusal.ENDED.ending())
                        .build()));
            }
        }
    }

    /** An update whose sender was told of a failure before a retry does not begin after it. */
    private @Nullable UpdateReply rejectionOf(String updateId) {
        if (!journal.isReplaying()) {
            for (UpdateReply failure : run.start().getInlayNotes().getFailedUpdatesList()) {
                if (failure.getId().equals(updateId)) {
                    return failure;
                }
            }
        }
        return rejected.get(updateId);
    }

    private static String describe(EventRaisedEvent event) {
        return "the event '" + event.getName().replaceAll("\\p{Cntrl}", " ") + "'";
    }

    /** Then it is this code that is outdated. */
    private boolean isForThisVersion(EventRaisedEvent event) {
        return journal.isReplaying() || event.getInlayCall().getVersion() == type.version();
    }

    /** The caller of an update gets a reply, but that of a signal was told that it has arrived. Senders without a class must not stall a workflow. */
    private void refuse(EventRaisedEvent event, int place, String problem) {
        String text = describe(event) + " " + problem;
        MethodCall call = event.getInlayCall();
        if (isForThisVersion(event)) {
            throw abort.mismatch(text);
        } else if (call.getUpdateId().isEmpty() && SignalCheck.mustArrive(call)) {
            throw abort.raise(new StuckException(
                    StuckReason.MISMATCH,
                    "it runs version " + type.version() + ", but was sent a signal of version " + call.getVersion()
                            + ": " + text + " (cure: give " + type.type().getSimpleName()
                            + " a method that takes the signal, or terminate the workflow)"));
        }
        LoggerFactory.getLogger(Messages.class).warn("The workflow '{}' ignores an event: {}", run.instanceId(), text);
        journal.notes().addSkippedEvents(place);
        reply(failure(event.getInlayCall().getUpdateId(), new IllegalArgumentException(text)));
    }

    private void call(WorkflowClass.Handler handler, Object workflow, @Nullable Object[] arguments, String updateId) {
        Branch branch = parts.branches().current();
        try {
            String result = handler.signature().writeResult(handler.signature().invoke(workflow, arguments), codec);
            abort.check();
            reply(UpdateReply.newBuilder().setId(updateId).setResult(result).build());
        } catch (Exception e) {
            abort.check();
            if (handler.kind() != Update.class) {
                signalFailed(branch, e);
            } else if (branch.hasWaited) {
                // Its steps may be stored, and other code has seen its changes.
                reply(failure(updateId, e));
            } else {
                throw journal.isReplaying() ? parts.stall(e) : abort.raise(new Rejection(failure(updateId, e)));
            }
        } catch (Throwable error) {
            throw parts.stall(error);
        }
        parts.branches().end(branch);
    }

    private void signalFailed(Branch branch, Exception cause) {
        if (!(cause instanceof WorkflowFailure failure)) {
            throw parts.stall(cause);
        } else if (failure.equals(branch.thrown)) {
            if (branch.isLate && !journal.isReplaying()) {
                LoggerFactory.getLogger(Messages.class)
                        .warn(
                                "The workflow '{}' is stopping, so a signal that it has accepted before takes no step",
                                run.instanceId());
            }
            parts.end().failed(branch, () -> failure);
        } else {
            // Thrown here, it would come out of a call whose activity is still running, or out of a compensation.
            parts.cancellation().failRoot(failure);
        }
    }

    private static UpdateReply failure(String updateId, Exception cause) {
        return UpdateReply.newBuilder()
                .setId(updateId)
                .setErrorType(Failures.typeOf(cause))
                .setErrorMessage(Failures.messageOf(cause))
                .build();
    }

    private void reply(UpdateReply reply) {
        if (!reply.getId().isEmpty() && !journal.isReplaying()) {
            journal.notes().addReplies(reply);
            recording.replies.add(reply);
        }
    }

    /** Those for the next run. It needs all of this step, whose senders have not seen them. */
    List<UpdateReply> lastReplies() {
        List<UpdateReply> all = new ArrayList<>(run.start().getInlayNotes().getRepliesList());
        all.addAll(recording.replies);
        int first = all.size() - journal.notes().getRepliesCount();
        for (int bytes = 0; first > 0 && bytes + all.get(first - 1).getSerializedSize() <= MAX_CARRIED_BYTES; first--) {
            bytes += all.get(first - 1).getSerializedSize();
        }
        return all.subList(first, all.size());
    }
}
