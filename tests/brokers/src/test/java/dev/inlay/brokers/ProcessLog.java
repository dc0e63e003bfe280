package dev.inlay.brokers;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.process.log.LogOutput;
import java.io.ByteArrayOutputStream;

/** Reads the log. With the sidecar on the class path, it keeps the first {@code System.out}, so {@code ConsoleOutput} does not see it. */
final class ProcessLog {

    private ProcessLog() {}

    static String during(Runnable action) {
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        LogOutput.ofProcess().redirectTo(written);
        try {
            action.run();
        } finally {
            LogOutput.ofProcess().redirectTo(System.out);
        }
        return written.toString(UTF_8);
    }
}
