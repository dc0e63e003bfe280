package dev.inlay.testkit.process;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** A program that this JVM has started. Its output goes to a file, and it ends with this JVM at the latest. */
public final class ChildProcess implements AutoCloseable {

    private static final Duration START_LIMIT = Duration.ofMinutes(5);
    private static final int STOP_SECONDS = 10;
    private static final int LAST_LINES = 30;

    private final Process process;
    private final Path output;
    private final Thread killer;

    private ChildProcess(Process process, Path output) {
        this.process = process;
        this.output = output;
        this.killer = new Thread(process::destroyForcibly, "kill-" + process.pid());
    }

    /**
     * Starts a program.
     *
     * @param environment variables in addition to those of this JVM
     * @param output the file for both of its output streams; the program runs in the folder of that file
     */
    public static ChildProcess start(List<String> command, Map<String, String> environment, Path output) {
        Path file = output.toAbsolutePath();
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(new File(String.valueOf(file.getParent())))
                .redirectErrorStream(true)
                .redirectOutput(file.toFile());
        // A jar that a test starts may keep its data in files, although the build runs in a container.
        builder.environment().put("INLAY_DEVELOPMENT", "true");
        builder.environment().putAll(environment);
        try {
            ChildProcess child = new ChildProcess(builder.start(), file);
            Runtime.getRuntime().addShutdownHook(child.killer);
            return child;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + command.get(0), e);
        }
    }

    /**
     * The command that runs a class in a new JVM with the class path of this one.
     *
     * @param options options of the JVM
     */
    public static List<String> javaCommand(List<String> options, Class<?> main, String... arguments) {
        return javaCommand(options, main.getName(), arguments);
    }

    /** The same for a class that this one was not compiled with. */
    public static List<String> javaCommand(List<String> options, String main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main));
        command.addAll(List.of(arguments));
        return command;
    }

    /** Blocks until the condition holds; an {@link IOException} counts as "not yet". Stops the program if it never does. */
    public void awaitReady(Callable<Boolean> isReady) {
        try {
            await().atMost(START_LIMIT)
                    .pollInterval(Duration.ofMillis(10))
                    .ignoreExceptionsMatching(e -> e instanceof IOException || e instanceof UncheckedIOException)
                    .until(() -> {
                        checkAlive();
                        return isReady.call();
                    });
        } catch (RuntimeException e) {
            close();
            throw new IllegalStateException("the program did not become ready; " + lastLines(), e);
        }
    }

    /** The same for a program that responds at {@code /healthz} with status 200 when it is ready. */
    public void awaitHealthy(int port) {
        HttpClient client = HttpClient.newHttpClient();
        HttpRequest health = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/healthz"))
                .build();
        awaitReady(() -> client.send(health, BodyHandlers.discarding()).statusCode() == 200);
    }

    /** Throws an exception with the end of the output if the program has ended. */
    public void checkAlive() {
        if (!process.isAlive()) {
            throw new IllegalStateException(
                    "the program ended with exit code " + process.exitValue() + "; " + lastLines());
        }
    }

    /** What the program has printed so far. */
    public List<String> lines() {
        try {
            return Files.readAllLines(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String lastLines() {
        List<String> lines = lines();
        return "the end of " + output + ":\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }

    public ProcessHandle handle() {
        return process.toHandle();
    }

    /** Asks the program to end, and kills it if it has not done so after ten seconds. */
    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
        removeKiller();
    }

    private void removeKiller() {
        try {
            Runtime.getRuntime().removeShutdownHook(killer);
        } catch (IllegalStateException e) {
            // This JVM is ending, and the hook runs already.
        }
    }
}
