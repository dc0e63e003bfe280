package dev.inlay.internal.support;

import java.net.UnknownHostException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes exceptions in messages for people, without Java terms. */
public final class ErrorMessages {

    /** Limits the search, because a chain of causes can be circular. */
    private static final int MAX_CAUSES = 8;

    /** Reactor's {@code timeout} describes its own operators, which tell a user nothing. */
    private static final Pattern REACTOR_TIMEOUT =
            Pattern.compile("Did not observe any item or terminal signal within (\\d{1,18})ms");

    private ErrorMessages() {}

    /** The message of an exception, or its class name if it has none. */
    public static String of(Throwable cause) {
        String message = cause.getMessage();
        if (message == null || message.isBlank()) {
            return cause.getClass().getSimpleName();
        } else if (cause instanceof UnknownHostException) {
            return message.contains(" ") ? message : "unknown host " + message;
        } else if (cause instanceof TimeoutException) {
            return ofTimeout(message);
        }
        return cause instanceof FileSystemException file ? file.getFile() + ": " + ofFile(file) : message;
    }

    private static String ofTimeout(String message) {
        Matcher timeout = REACTOR_TIMEOUT.matcher(message);
        if (!timeout.lookingAt()) {
            return message;
        }
        return "no answer within " + Durations.format(Duration.ofMillis(Long.parseLong(timeout.group(1))));
    }

    private static String ofFile(FileSystemException file) {
        if (file instanceof AccessDeniedException) {
            return "permission denied";
        } else if (file instanceof NoSuchFileException) {
            return "no such file or folder";
        }
        return file.getReason() == null ? "the file exists already" : file.getReason();
    }

    /** The last cause of an exception, or the exception itself. */
    public static Throwable rootCause(Throwable failure) {
        Throwable root = failure;
        for (int depth = 0; root.getCause() != null && depth < MAX_CAUSES; depth++) {
            root = root.getCause();
        }
        return root;
    }
}
