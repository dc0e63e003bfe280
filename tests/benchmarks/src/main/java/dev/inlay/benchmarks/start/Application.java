package dev.inlay.benchmarks.start;

import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * A packaged application with the JVM's default settings.
 *
 * @param home its home folder, in which later starts find the files of the first
 * @param properties its arguments
 */
record Application(Path jar, List<String> options, Path home, List<String> properties) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /**
     * The result of a start.
     *
     * @param millisToReadiness until it has responded and accepts traffic: with a starter, also the calls of other applications
     * @param mebibytes the resident memory at that time
     * @param cpuMillis the user and system time until then
     * @param threads those of the process at that time, including the JVM's own
     * @param connections its connections at that time, to any server
     * @param lines the lines of its output
     */
    record Start(
            double millisToResponse,
            double millisToReadiness,
            double mebibytes,
            double cpuMillis,
            int threads,
            int connections,
            int lines) {}

    /** The executable jar of a module of {@code tests/startup-applications}. */
    static Application built(Rig rig, Contender contender, String module) throws IOException {
        Path target = rig.settings().buildOf(contender).resolve("tests/startup-applications/" + module + "/target");
        return new Application(target.resolve("application.jar"), List.of(), rig.newFolder(module), List.of());
    }

    Application with(List<String> arguments) {
        return new Application(jar, options, home, arguments);
    }

    /** Extracts the jar and creates a class archive, as docs/starter.md describes. */
    Application extracted() throws IOException {
        Path folder = home.resolve("extracted");
        Path extracted = folder.resolve(jar.getFileName());
        Path archive = folder.resolve("application.jsa");
        complete("-Djarmode=tools", "-jar", jar.toString(), "extract", "--destination", folder.toString());
        complete(
                "-XX:ArchiveClassesAtExit=" + archive, "-Dspring.context.exit=onRefresh", "-jar", extracted.toString());
        // With -Xshare:on, an archive that does not fit fails the start instead of slowing it.
        return new Application(extracted, List.of("-Xshare:on", "-XX:SharedArchiveFile=" + archive), home, properties);
    }

    private void complete(String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command(List.of(arguments))).redirectErrorStream(true);
        builder.environment().put("HOME", home.toString());
        builder.environment().put("INLAY_DEVELOPMENT", "true");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(builder.command() + " has failed: " + output);
        }
    }

    /** Starts it, and stops it when it is ready. */
    Start start() {
        int port = FreePorts.find();
        List<String> command = command(List.of(
                "-jar",
                jar.toString(),
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                "--logging.level.org.springframework.boot.availability=debug"));
        command.addAll(properties);
        long begin = System.nanoTime();
        try (ChildProcess process =
                ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve(port + ".log"))) {
            double toResponse = millisUntil(() -> responds(port), process, begin);
            double toReadiness = millisUntil(
                    () -> process.lines().stream().anyMatch(line -> line.endsWith("ACCEPTING_TRAFFIC")),
                    process,
                    begin);
            MeasuredProcess measured = new MeasuredProcess(process);
            return new Start(
                    toResponse,
                    toReadiness,
                    measured.residentMebibytes(),
                    (double) measured.cpuTime().toMillis(),
                    measured.threads(),
                    measured.connectionsExceptFrom(port),
                    process.lines().size());
        }
    }

    private List<String> command(List<String> arguments) {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Duser.home=" + home));
        command.addAll(options);
        command.addAll(arguments);
        return command;
    }

    private static double millisUntil(BooleanSupplier condition, ChildProcess process, long begin) {
        while (!condition.getAsBoolean()) {
            process.checkAlive();
            if (System.nanoTime() - begin > TIMEOUT.toNanos()) {
                throw new IllegalStateException("the application has not started: " + process.lines());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return (System.nanoTime() - begin) / 1e6;
    }

    /** With a bare socket, because an HTTP client that polls this often would take CPU time from the application. */
    private static boolean responds(int port) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).endsWith("ready");
        } catch (IOException notListening) {
            return false;
        }
    }
}
