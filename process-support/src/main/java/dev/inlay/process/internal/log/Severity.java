package dev.inlay.process.internal.log;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.event.Level;

/** The severity of a log line, with Dapr's names. */
public enum Severity {
    DEBUG("debug", "debug"),
    INFO("info", "info"),
    WARN("warn", "warning"),
    ERROR("error", "error"),
    FATAL("fatal", "fatal");

    private final String option;
    private final String displayName;

    Severity(String option, String written) {
        this.option = option;
        this.displayName = written;
    }

    /** The severity for a value of {@code --log-level}; empty if the value is invalid. */
    public static Optional<Severity> of(String option) {
        String lower = option.toLowerCase(Locale.ROOT);
        return Arrays.stream(values())
                .filter(severity -> severity.option.equals(lower))
                .findFirst();
    }

    /** The name in a log line. */
    String displayName() {
        return displayName;
    }

    static Severity of(Level level) {
        return switch (level) {
            case ERROR -> ERROR;
            case WARN -> WARN;
            case INFO -> INFO;
            case DEBUG, TRACE -> DEBUG;
        };
    }
}
