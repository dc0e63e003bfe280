package dev.inlay.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the command line interface. */
final class Cli {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** @param output the combined standard output and standard error */
    record Result(int exitCode, String output) {}

    private Cli() {}

    /** Runs {@code inlay} with the given arguments, and waits for it to exit. */
    static Result inlay(String... arguments) {
        String command = "inlay " + String.join(" ", arguments);
        Path output = outputFile();
        return await(command, start(output, arguments), output);
    }

    /** Waits for a process to exit. */
    static Result await(String command, Process process, Path output) {
        try {
            if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException(
                        command + " did not exit within " + TIMEOUT + ":\n" + Cluster.read(output));
            }
            return new Result(process.exitValue(), Cluster.read(output));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(command + " was interrupted", e);
        }
    }

    static Path outputFile() {
        try {
            return Files.createTempFile("inlay", ".txt");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts {@code inlay} with the given arguments. */
    static Process start(Path output, String... arguments) {
        List<String> command = new ArrayList<>(List.of(TestSettings.of("INLAY_CLI")
                .orElse(TestSettings.root().resolve("inlay").toString())));
        command.addAll(List.of(arguments));
        try {
            return new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new IllegalStateException(command + " cannot be started", e);
        }
    }
}
