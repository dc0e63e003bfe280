package dev.inlay.dashboard.internal.log;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A line of output.
 *
 * @param number counts all lines, from 1
 * @param appId the application that has written it
 * @param level such as {@code WARN}; {@code INFO} if the line has none
 * @param traceId null if the line has none
 * @param spanId null if the line has none
 */
public record OutputLine(
        long number,
        Instant time,
        String appId,
        String level,
        String message,
        @Nullable String traceId,
        @Nullable String spanId) {

    /** Whether it reports a problem. */
    public boolean isWarning() {
        return level.equals("WARN") || isError();
    }

    public boolean isError() {
        return level.equals("ERROR") || level.equals("FATAL");
    }
}
