package dev.inlay.internal.workflow.core;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Why a workflow does not do what it was asked. Only a {@link WorkflowException} is a refusal, whatever the text of another failure says. Its
 * message ends with the words by which daprd and other instances recognize it.
 */
public enum Refusal {
    NOT_FOUND("no such instance exists"),
    EXISTS("already exists"),
    NOT_COMPLETED("orchestration has not yet completed"),
    ENDED("the workflow has ended"),
    STALLED("workflow is stalled"),
    INBOX_FULL("too many events are waiting for the workflow"),
    INVALID("the request is invalid"),
    /** Unlike the other messages, that of a denial begins with these words, as in Dapr. */
    DENIED("access denied by workflow access policy"),
    /** Nothing speaks against another attempt. */
    RETRY("the workflow is not ready, try again");

    /** Begins the message of {@link #ENDED} for a workflow that has not ended yet. */
    public static final String ENDING = "it is being cancelled or is about to end, so for this signal ";

    private final String ending;

    Refusal(String ending) {
        this.ending = ending;
    }

    public String ending() {
        return ending;
    }

    public WorkflowException exception() {
        return new WorkflowException(this, ending, null);
    }

    /** @param beginning of the message */
    public WorkflowException exception(String beginning, @Nullable Throwable cause) {
        return new WorkflowException(this, beginning + ending, cause);
    }

    public static WorkflowException alreadyExists(String id) {
        return EXISTS.exception("an active workflow with ID '" + id + "' ", null);
    }

    public static WorkflowException wrongName(String actual, String expected) {
        return INVALID.exception(
                "the id belongs to a workflow '" + actual + "' (expected: '" + expected + "'): ", null);
    }

    /** Without what the call of an actor has put before it, where that is known. */
    public static String messageOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof WorkflowException) {
                return withoutMarker(cause);
            }
        }
        return String.valueOf(failure.getMessage());
    }

    /** These two endings are only for other instances. */
    private static String withoutMarker(Throwable failure) {
        String message = String.valueOf(failure.getMessage());
        return Stream.of(INVALID, RETRY)
                .map(each -> ": " + each.ending)
                .filter(message::endsWith)
                .findFirst()
                .map(marker -> message.substring(0, message.length() - marker.length()))
                .orElse(message);
    }

    /** Null for any other failure. */
    public static @Nullable Refusal of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof WorkflowException known) {
                return known.refusal();
            }
        }
        return null;
    }
}
