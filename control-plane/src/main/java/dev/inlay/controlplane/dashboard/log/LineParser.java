package dev.inlay.controlplane.dashboard.log;

import dev.inlay.dashboard.internal.log.OutputLine;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads lines in Spring Boot's log format. Other lines, such as those of a stack trace, continue the last one: they get its
 * level and trace. Each instance reads the output of one process.
 */
public final class LineParser {

    /** Time, level, process, then application, thread and trace in brackets, logger and message. */
    private static final Pattern SPRING_BOOT = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\dT[0-9:.]+(?:Z|[+-]\\d\\d:\\d\\d)) +([A-Z]{4,5}) \\d+ --- ((?:\\[[^]]*] ?){1,9}) *\\S+ +: (.*)");

    private static final Pattern CORRELATION = Pattern.compile("\\[([0-9a-f]{16,32})-([0-9a-f]{16})]");

    private final String appId;
    private String level = "INFO";
    private @Nullable String traceId;
    private @Nullable String spanId;

    public LineParser(String appId) {
        this.appId = appId;
    }

    /** @param now the time of lines that have none */
    public OutputLine parse(long number, String line, Instant now) {
        Matcher log = SPRING_BOOT.matcher(line);
        if (!log.matches()) {
            return new OutputLine(number, now, appId, level, line, traceId, spanId);
        }
        level = log.group(2);
        Matcher trace = CORRELATION.matcher(log.group(3));
        boolean isTraced = trace.find();
        traceId = isTraced ? trace.group(1) : null;
        spanId = isTraced ? trace.group(2) : null;
        return new OutputLine(number, time(log.group(1), now), appId, level, log.group(4), traceId, spanId);
    }

    private static Instant time(String text, Instant now) {
        try {
            return OffsetDateTime.parse(text).toInstant();
        } catch (DateTimeException e) {
            return now;
        }
    }
}
