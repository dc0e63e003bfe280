package dev.inlay.dashboard.internal.log;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Which lines to find.
 *
 * @param appId the application; empty for all
 * @param onlyWarnings whether the line reports a problem
 * @param text found in the message, in any case; empty for all
 * @param traceId null for all
 */
public record LogQuery(
        String appId,
        boolean onlyWarnings,
        String text,
        @Nullable String traceId) {

    public LogQuery {
        text = text.toLowerCase(Locale.ROOT);
    }

    public boolean matches(OutputLine line) {
        return (appId.isEmpty() || appId.equals(line.appId()))
                && (!onlyWarnings || line.isWarning())
                && (traceId == null || traceId.equals(line.traceId()))
                && (text.isEmpty() || line.message().toLowerCase(Locale.ROOT).contains(text));
    }
}
