package dev.inlay.job.internal.run;

import dev.inlay.error.ErrorMessages;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An exception as the history keeps it. Each cause is shortened by itself, so that a deep stack does not push out the root cause. */
final class FailureText {

    private static final int MAX_CAUSES = 6;
    private static final int MAX_MESSAGE = 1000;
    private static final int MAX_FRAMES = 8;
    private static final int MAX_FRAME = 250;

    /** A chain of causes can be circular. */
    private static final int MAX_SEARCHED = 100;

    /** Leaves half of the reason of a failed trigger for the root cause. */
    private static final int MAX_WRAPPER = 150;

    private FailureText() {}

    static String of(Throwable failure) {
        List<Throwable> chain = new ArrayList<>(Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_SEARCHED)
                .distinct()
                .toList());
        if (chain.size() > MAX_CAUSES) {
            chain.subList(MAX_CAUSES - 1, chain.size() - 1).clear();
        }
        return chain.stream().map(FailureText::describe).collect(Collectors.joining("\nCaused by: "));
    }

    private static String describe(Throwable cause) {
        return shorten(cause.toString(), MAX_MESSAGE)
                + Arrays.stream(cause.getStackTrace())
                        .limit(MAX_FRAMES)
                        .map(frame -> "\n\tat " + shorten(frame.toString(), MAX_FRAME))
                        .collect(Collectors.joining());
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
        String outer = typeAndMessage(failure);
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
