package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A process with its own home folder and environment, whose output is recorded. */
final class Program implements AutoCloseable {

    /** Long enough for a machine under heavy load, where a service may need half a minute to start. */
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The only variables that are inherited, because others could change the behaviour of the program. */
    private static final Set<String> INHERITED_VARIABLES = Set.of("PATH", "JAVA_HOME", "LANG", "TMPDIR");

    private final Process process;
    private final Path output;

    private Program(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** The environment of a program with its own home folder. */
    static Map<String, String> environment(Path home) {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().retainAll(INHERITED_VARIABLES);
        environment.put("HOME", home.toString());
        environment.put("INLAY_DEVELOPMENT", "true");
        return environment;
    }

    static Builder command(Collection<String> command) {
        return new Builder(List.copyOf(command));
    }

    /** Runs a jar, with only the first JIT compiler and the simplest garbage collector to start faster. */
    static Builder jar(Path jar, String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                BuildArtifacts.java().toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                jar.toString()));
        command.addAll(List.of(arguments));
        return new Builder(command);
    }

    static final class Builder {

        private final List<String> command;
        private final Map<String, String> environment = new LinkedHashMap<>();

        private Builder(List<String> command) {
            this.command = command;
        }

        Builder with(String variable, Object value) {
            environment.put(variable, value.toString());
            return this;
        }

        /** Starts the program in its home folder. */
        Program start(Path home) {
            try {
                Path output = Files.createTempFile(home, "output", ".txt");
                ProcessBuilder builder = new ProcessBuilder(command)
                        .directory(home.toFile())
                        .redirectErrorStream(true)
                        .redirectInput(new File("/dev/null"))
                        .redirectOutput(output.toFile());
                builder.environment().clear();
                builder.environment().putAll(environment(home));
                builder.environment().putAll(environment);
                return new Program(builder.start(), output);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    List<String> lines() {
        try {
            return Files.readAllLines(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns all output lines that contain the text, without what precedes it. */
    List<String> linesWith(String text) {
        return lines().stream()
                .filter(line -> line.contains(text))
                .map(line -> line.substring(line.indexOf(text)))
                .toList();
    }

    void awaitLine(String text) {
        awaitLines(text, 1);
    }

    /** Waits until at least the given number of lines contain the text. */
    void awaitLines(String text, int count) {
        await().atMost(TIMEOUT)
                .failFast("the program has exited", () -> {
                    if (!isAlive()) {
                        assertLines(text, count);
                    }
                })
                .untilAsserted(() -> assertLines(text, count));
    }

    private void assertLines(String text, int count) {
        assertThat(linesWith(text))
                .as(() -> "lines with '" + text + "' in:\n" + output())
                .hasSizeGreaterThanOrEqualTo(count);
    }

    String output() {
        return String.join("\n", lines());
    }

    boolean isAlive() {
        return process.isAlive();
    }

    /** Sends a signal, such as TERM. */
    void send(String signal) {
        send(signal, Stream.of(process.toHandle()));
    }

    /**
     * Sends SIGINT to the program and its child processes, as a terminal does. Sends SIGTERM if this process ignores
     * SIGINT, because child processes inherit that.
     */
    void pressCtrlC() {
        send(
                isInterruptIgnored() ? "TERM" : "INT",
                Stream.concat(Stream.of(process.toHandle()), process.descendants()));
    }

    private static boolean isInterruptIgnored() {
        Path status = Path.of("/proc/self/status");
        try (Stream<String> lines = Files.exists(status) ? Files.lines(status) : Stream.empty()) {
            return lines.filter(line -> line.startsWith("SigIgn:"))
                    .map(line -> line.substring("SigIgn:".length()).strip())
                    .anyMatch(mask -> (Long.parseUnsignedLong(mask, 16) & 2) != 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void send(String signal, Stream<ProcessHandle> processes) {
        List<String> kill = new ArrayList<>(List.of("kill", "-" + signal));
        processes.map(ProcessHandle::pid).map(String::valueOf).forEach(kill::add);
        try {
            assertThat(new ProcessBuilder(kill).inheritIO().start().waitFor()).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns the running processes that the program has started, directly or indirectly. */
    List<ProcessHandle> descendants() {
        return process.descendants().filter(ProcessHandle::isAlive).toList();
    }

    int awaitExit() {
        return awaitExit(TIMEOUT);
    }

    int awaitExit(Duration timeout) {
        assertThat(process.onExit()).as(this::output).succeedsWithin(timeout);
        return process.exitValue();
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(ended -> ended.onExit().join());
    }
}
