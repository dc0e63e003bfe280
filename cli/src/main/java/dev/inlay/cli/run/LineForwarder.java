package dev.inlay.cli.run;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Reads the lines of a process on a separate thread and passes them to a consumer. Needs constant memory. */
final class LineForwarder {

    /** Longer lines are split, so that output without line breaks cannot fill the memory. */
    static final int MAX_LINE_LENGTH = 64 * 1024;

    private LineForwarder() {}

    /** Starts to read. The future completes when the process has closed its output. */
    static CompletableFuture<Void> start(String threadName, InputStream input, Consumer<String> consumer) {
        CompletableFuture<Void> finished = new CompletableFuture<>();
        // A read from a pipe would occupy the carrier of a virtual thread.
        Thread.ofPlatform().name(threadName).daemon().start(() -> {
            try (Reader reader = new InputStreamReader(input, StandardCharsets.UTF_8)) {
                forward(reader, consumer);
            } catch (IOException e) {
                // The pipe breaks if the process is killed. Its exit code reports that.
            } finally {
                finished.complete(null);
            }
        });
        return finished;
    }

    private static void forward(Reader reader, Consumer<String> consumer) throws IOException {
        char[] buffer = new char[8192];
        StringBuilder line = new StringBuilder();
        for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
            for (int i = 0; i < count; i++) {
                if (buffer[i] != '\n') {
                    line.append(buffer[i]);
                }
                if (buffer[i] == '\n' || line.length() == MAX_LINE_LENGTH) {
                    emit(line, consumer);
                }
            }
        }
        if (!line.isEmpty()) {
            emit(line, consumer);
        }
    }

    private static void emit(StringBuilder line, Consumer<String> consumer) {
        int end = line.length();
        if (end > 0 && line.charAt(end - 1) == '\r') {
            line.setLength(end - 1);
        }
        consumer.accept(line.toString());
        line.setLength(0);
    }
}
