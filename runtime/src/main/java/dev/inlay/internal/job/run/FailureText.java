package dev.inlay.internal.job.run;

import dev.inlay.internal.failure.StackTraces;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.FatalErrorException;

/** An exception as the history and a failed trigger keep it. */
final class FailureText {

    /** Leaves half of the reason of a failed trigger for the root cause. */
    private static final int MAX_WRAPPER = 150;

    private FailureText() {}

    static String of(Throwable failure) {
        return StackTraces.of(FatalErrorException.unwrap(failure), TriggerOutcome.MAX_STACK_TRACE);
    }

    /** Does not split a character. */
    static String shorten(String text, int max) {
        return text.length() <= max
                ? text
                : text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max) + "…";
    }

    /** The type and the message of an exception, and those of its root cause unless the message repeats them. */
    static String summary(Throwable failure) {
        Throwable root = ErrorMessages.rootCause(failure);
        String outer = typeAndMessage(FatalErrorException.unwrap(failure));
        String inner = typeAndMessage(root);
        String shortened = shorten(outer, MAX_WRAPPER);
        return outer.equals(inner) || shortened.contains(inner) ? outer : shortened + ", caused by " + inner;
    }

    private static String typeAndMessage(Throwable failure) {
        String type = failure.getClass().getSimpleName();
        String message = ErrorMessages.of(failure);
        return type.isEmpty() || message.equals(type) ? message : type + ": " + message;
    }
}
