package dev.inlay.process.internal.log;

import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Writes log records of {@code java.util.logging}, which gRPC uses, to the log of this process. The log manager creates an
 * instance when it is first used.
 */
public final class JavaLogging {

    private static final String CONFIGURATION = "java.util.logging.config.class";

    /** For the log manager. */
    public JavaLogging() {
        Logger root = LogManager.getLogManager().getLogger("");
        root.setLevel(Level.WARNING);
        root.addHandler(new LogOutputHandler());
    }

    /** Configures the log manager with this class. Has no effect if the log manager is already in use. */
    public static void redirect() {
        System.setProperty(CONFIGURATION, JavaLogging.class.getName());
    }

    private static final class LogOutputHandler extends Handler {

        private final SimpleFormatter messages = new SimpleFormatter();

        @Override
        public void publish(LogRecord line) {
            Severity severity = line.getLevel().intValue() >= Level.SEVERE.intValue() ? Severity.ERROR : Severity.WARN;
            Map<String, Object> fields =
                    line.getThrown() == null ? Map.of() : Map.of("error", String.valueOf(line.getThrown()));
            LogOutput.ofProcess()
                    .write(severity, String.valueOf(line.getLoggerName()), messages.formatMessage(line), fields);
        }

        @Override
        public void flush() {
            // Records are not buffered.
        }

        @Override
        public void close() {
            // The log stays open until the process ends.
        }
    }
}
