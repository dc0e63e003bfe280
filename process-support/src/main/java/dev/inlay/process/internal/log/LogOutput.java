package dev.inlay.process.internal.log;

import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Writes log lines. Each line is written immediately by the thread that logs it, so that no line is lost when the process ends.
 *
 * <p>Thread-safe.
 */
public final class LogOutput {

    /** The maximum length of a message. Input of callers, such as ids, can make messages long. */
    private static final int MAX_MESSAGE_LENGTH = 16 * 1024;

    private static final LogOutput PROCESS =
            new LogOutput(() -> System.out, () -> TimeSource.system().now());

    private final Supplier<Instant> clock;
    private final ZoneId zone = ZoneId.systemDefault();
    private volatile Style style = new Style(LogSettings.initial());
    private Supplier<OutputStream> target;

    /** The settings with the format and the fields that they imply. */
    private record Style(LogSettings settings, LogFormat format, SortedMap<String, Object> fields) {

        Style(LogSettings settings) {
            this(settings, settings.asJson() ? new JsonFormat() : new TextFormat(), new TreeMap<>());
            if (!settings.appId().isEmpty()) {
                fields.put("app_id", settings.appId());
            }
            fields.put("instance", settings.instance());
            fields.put("type", "log");
            fields.put("ver", settings.version());
        }
    }

    private LogOutput(Supplier<OutputStream> target, Supplier<Instant> clock) {
        this.target = target;
        this.clock = clock;
    }

    /** A log that writes to a stream. */
    public static LogOutput to(OutputStream target, TimeSource time) {
        return new LogOutput(() -> target, time::now);
    }

    /** The log of this process. By default, it writes each line to the current {@code System.out}. */
    public static LogOutput ofProcess() {
        return PROCESS;
    }

    /** Changes the settings. */
    public void configure(LogSettings settings) {
        style = new Style(settings);
    }

    /** Writes to another stream. */
    public synchronized void redirectTo(OutputStream stream) {
        target = () -> stream;
    }

    boolean isEnabled(Severity severity) {
        return severity.compareTo(style.settings().threshold()) >= 0;
    }

    /** Writes a line if its severity is enabled. */
    public void write(Severity severity, String scope, String message) {
        write(severity, scope, message, Map.of());
    }

    /** Writes a line with additional fields if its severity is enabled. */
    void write(Severity severity, String scope, String message, Map<String, Object> extra) {
        if (!isEnabled(severity)) {
            return;
        }
        Style now = style;
        SortedMap<String, Object> fields = new TreeMap<>(now.fields());
        fields.put("scope", scope);
        fields.putAll(extra);
        StringBuilder text = new StringBuilder(256);
        now.format()
                .write(
                        new LogLine(clock.get().atZone(zone).toOffsetDateTime(), severity, truncate(message), fields),
                        text);
        write(text.append('\n').toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String truncate(String message) {
        return message.length() <= MAX_MESSAGE_LENGTH
                ? message
                : message.substring(0, MAX_MESSAGE_LENGTH) + "… (" + (message.length() - MAX_MESSAGE_LENGTH)
                        + " more characters)";
    }

    private synchronized void write(byte[] line) {
        try {
            OutputStream stream = target.get();
            stream.write(line);
            stream.flush();
        } catch (IOException e) {
            // The reader of the log has closed it, so the error cannot be reported.
        }
    }
}
