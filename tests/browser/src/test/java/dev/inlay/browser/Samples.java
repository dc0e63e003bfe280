package dev.inlay.browser;

import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The samples, started by {@code inlay run} in a home folder of their own. */
final class Samples implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern LINK = Pattern.compile("http://localhost:\\d+/login\\?t=\\w+");
    static final Path ROOT = Path.of(Objects.requireNonNull(
            System.getProperty("inlay.root"), "Set -Dinlay.root to the root folder of the repository."));

    private final Process process;
    private final Path output;

    private Samples(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    /** @param port that of order-service */
    static Samples start(Path home, int port) throws IOException {
        String template = Files.readString(ROOT.resolve("inlay.yaml"))
                .replace("appPort: 3000", "appPort: " + port)
                .replace("appDirPath: .", "appDirPath: " + ROOT);
        return start(home, template);
    }

    static Samples start(Path home, String template) throws IOException {
        return cli(
                home,
                "run",
                "--no-cache",
                "-f",
                Files.writeString(home.resolve("inlay.yaml"), template).toString());
    }

    static Samples cli(Path home, String... arguments) throws IOException {
        Path output = home.resolve("output.txt");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Dinlay.control-plane=" + artifact("control-plane/target/bin/control-plane"),
                "-jar",
                artifact("cli/target/inlay-cli.jar").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(output.toFile());
        builder.environment().put("HOME", home.toString());
        builder.environment().put("INLAY_DEVELOPMENT", "true");
        if (command.contains("--url")) {
            builder.environment().put("INLAY_DASHBOARD_TOKEN", RefundService.TOKEN);
        }
        return new Samples(builder.start(), output);
    }

    static Path artifact(String path) {
        Path file = ROOT.resolve(path);
        if (!Files.isRegularFile(file)) {
            throw new IllegalStateException(file + " does not exist. Run ./mvnw package -DskipTests to build it.");
        }
        return file;
    }

    static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    /** Waits until the output has a text, and returns the link to the dashboard. */
    String awaitLink(String text) {
        await().atMost(LIMIT)
                .failFast("the run has ended", () -> {
                    if (!process.isAlive()) {
                        throw new IllegalStateException(output());
                    }
                })
                .until(() -> LINK.matcher(output()).find() && output().contains(text));
        Matcher link = LINK.matcher(output());
        if (!link.find()) {
            throw new IllegalStateException(output());
        }
        return link.group();
    }

    /** Waits until the command has succeeded, and returns its output. */
    String awaitSuccess() {
        await().atMost(LIMIT).until(() -> !process.isAlive());
        if (process.exitValue() != 0) {
            throw new IllegalStateException(output());
        }
        return output();
    }

    private String output() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroy);
        all.forEach(ended -> ended.onExit().join());
    }
}
