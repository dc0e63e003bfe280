package dev.inlay.process.internal.log;

import dev.inlay.process.internal.flag.ParsedFlags;
import java.io.FileOutputStream;
import java.io.IOException;

/** Configures the log from the flags {@code log-level}, {@code log-as-json} and {@code log-file}. */
public final class LogFlags {

    private LogFlags() {}

    /**
     * Configures the log. If a flag is invalid, the format is already set, so that the error is logged in it.
     *
     * @param appId the app id of the application; empty if there is none
     * @throws IllegalArgumentException with the name of the invalid flag, its value and the expected values
     */
    public static void apply(ParsedFlags flags, String appId, LogOutput log) {
        LogSettings settings =
                new LogSettings(Severity.INFO, flags.isEnabled("log-as-json"), appId, HostName.current(), "unknown");
        log.configure(settings);
        String level = flags.text("log-level");
        Severity threshold = Severity.of(level)
                .orElseThrow(() -> new IllegalArgumentException(
                        "invalid value for --log-level: " + level + " (expected: debug, info, warn, error or fatal)"));
        log.configure(settings.withThreshold(threshold));
        String file = flags.text("log-file");
        if (!file.isEmpty()) {
            try {
                log.redirectTo(new FileOutputStream(file, true));
            } catch (IOException e) {
                throw new IllegalArgumentException("the log file " + file + " cannot be written: " + e.getMessage(), e);
            }
        }
    }
}
