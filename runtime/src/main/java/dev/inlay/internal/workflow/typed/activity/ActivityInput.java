package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.workflow.CannotRunException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.typed.declaration.SignatureReader;
import dev.inlay.protocol.internal.workflow.TaskScheduledEvent;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * What an attempt reads of its call. A failure that another deployment has caused is a {@link CannotRunException}, and so spends no attempt.
 *
 * @param json the arguments, in the order of this code's parameters
 */
record ActivityInput(TaskScheduledEvent task, SignatureReader reader, String json) {

    /** For an attempt that will read nothing. */
    static ActivityInput asStored(TaskScheduledEvent task, SignatureReader reader) {
        return new ActivityInput(task, reader, task.getInput().getValue());
    }

    static Mono<ActivityInput> bind(TaskScheduledEvent task, SignatureReader reader) {
        return reader.bind(task.getInlayStamp(), task.getInput().getValue())
                .map(json -> new ActivityInput(task, reader, json))
                .onErrorMap(NotUnderstoodException.class, e -> misread("the call", task, e));
    }

    private static CannotRunException misread(String what, TaskScheduledEvent task, NotUnderstoodException cause) {
        String subject = what + " of the activity '" + task.getName() + "'";
        return new CannotRunException(
                StuckReason.MISMATCH,
                String.valueOf(SignatureReader.stall(subject, cause).getMessage()));
    }

    /** May block. */
    @Nullable Object[] arguments(JsonCodec codec) {
        try {
            return reader.signature().readArguments(json, codec);
        } catch (CodecException e) {
            // No deployment cures a call that this very code has written, or that comes from another language.
            throw task.getInlayStamp().isEmpty() || isOfThisCode()
                    ? e
                    : new CannotRunException(
                            StuckReason.MISMATCH,
                            "the call of the activity '" + task.getName() + "' does not fit its parameters: "
                                    + e.getMessage()
                                    + " (cure: deploy code that can read it, or terminate the workflow)");
        }
    }

    /** The result that an earlier attempt has committed. May block. */
    @Nullable Object committedResult(String result, JsonCodec codec) {
        try {
            return reader.readResult(task.getInlayStamp(), result, codec);
        } catch (NotUnderstoodException e) {
            throw misread("the committed result", task, e);
        }
    }

    private boolean isOfThisCode() {
        return task.getInlayStamp().equals(reader.stamp());
    }

    /** For a result that this code has written. A history takes the stamp of the call unless the result has another one. */
    String stampOfResult() {
        return isOfThisCode() ? "" : reader.stamp();
    }
}
