package dev.inlay.internal.workflow.typed.client;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.failure.UnfitConnectionException;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowCallException.Reason;
import dev.inlay.workflow.WorkflowFailure;
import java.util.Objects;

/** Turns the refusals of the engine, which have Dapr's texts, into plain sentences. */
final class CallFailures {

    private CallFailures() {}

    static RuntimeException of(String id, Throwable cause) {
        if (cause instanceof WorkflowCallException
                || cause instanceof WorkflowFailure
                || cause instanceof CodecException
                || cause instanceof UnfitConnectionException
                || cause instanceof IllegalArgumentException) {
            return (RuntimeException) cause;
        }
        String workflow = "the workflow '" + id + "' ";
        if (cause instanceof StuckException) {
            return new WorkflowCallException(
                    Reason.STALLED, workflow + "cannot be replayed: " + cause.getMessage(), cause);
        }
        Refusal refusal = Objects.requireNonNullElse(Refusal.of(cause), Refusal.RETRY);
        return switch (refusal) {
            case NOT_FOUND -> new WorkflowCallException(Reason.NOT_FOUND, workflow + "does not exist", cause);
            case EXISTS ->
                new WorkflowCallException(
                        Reason.ALREADY_EXISTS,
                        workflow
                                + "exists already (cure: another id; after its end, a purge or StartOptions.replaceEnded)",
                        cause);
            case ENDED ->
                new WorkflowCallException(
                        Reason.ENDED,
                        workflow
                                + (Refusal.messageOf(cause).contains(Refusal.ENDING)
                                        ? "is being cancelled or is about to end, so it cannot act on the signal"
                                        : "has ended"),
                        cause);
            case NOT_COMPLETED ->
                new WorkflowCallException(
                        Reason.NOT_ENDED, workflow + "has not ended (cure: cancel or terminate it first)", cause);
            case STALLED ->
                new WorkflowCallException(
                        Reason.STALLED,
                        workflow + "is stalled (cure: see WorkflowInfo.stuckReason, or terminate it)",
                        cause);
            case INVALID, DENIED ->
                new WorkflowCallException(
                        Reason.INVALID, "a call of " + workflow + "is invalid: " + reason(cause), cause);
            case INBOX_FULL, RETRY ->
                new WorkflowCallException(Reason.UNAVAILABLE, workflow + "cannot be reached: " + reason(cause), cause);
        };
    }

    private static String reason(Throwable cause) {
        return CallerErrors.reason(Refusal.messageOf(cause));
    }
}
