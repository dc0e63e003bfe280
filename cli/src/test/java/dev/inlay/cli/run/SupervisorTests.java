package dev.inlay.cli.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses real processes: small shell scripts as applications. */
@Tag("slow")
class SupervisorTests {

    /** A command that runs until it is stopped. */
    private static final String FOREVER = "exec tail -f /dev/null";

    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-01T10:00:00Z"), ZoneOffset.UTC);
    private static final Duration LIMIT = Duration.ofSeconds(20);

    @TempDir
    Path directory;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final PrintStream stream = new PrintStream(output, true, StandardCharsets.UTF_8);
    private final Terminal terminal = new Terminal(stream, stream, false, CLOCK);
    private Supervisor supervisor = supervisor(Duration.ofSeconds(10));

    @AfterEach
    void stopApplications() {
        supervisor.requestStop();
    }

    @Test
    void eachLineIsPrefixedWithTheAppId() {
        int exitCode = supervisor.run(List.of(app("one", "echo out; echo err >&2"), app("two", "printf unended")));

        assertThat(exitCode).isZero();
        assertThat(lines()).contains("one │ out", "one │ err", "two │ unended");
    }

    @Test
    void anExitIsReportedAndTheOtherApplicationsContinue() {
        CompletableFuture<Integer> run = start(app("short", "echo bye; exit 4"), app("long", "echo ready; " + FOREVER));

        awaitLine("long │ ready");
        awaitLine("❌  App \"short\" exited with error code: 4");
        assertThat(run).isNotDone();
        supervisor.requestStop();

        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
        assertThat(lines()).contains("ℹ️  Received signal to stop. Shutting down app processes.");
        assertThat(lines()).contains("✅  Stopped app \"long\".");
    }

    @Test
    void theRunFailsIfOneApplicationFails() {
        assertThat(supervisor.run(List.of(app("good", "exit 0"), app("bad", "exit 2"))))
                .isEqualTo(1);
        assertThat(lines())
                .contains("ℹ️  App \"good\" exited successfully.", "❌  App \"bad\" exited with error code: 2");
    }

    @Test
    void childProcessesOfApplicationsAreStopped() {
        CompletableFuture<Integer> run = start(app("parent", "tail -f /dev/null & echo child $!; wait"));
        awaitLine("parent │ child ");
        ProcessHandle child = processAfter("parent │ child ");

        supervisor.requestStop();

        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
        assertThat(child.onExit()).succeedsWithin(LIMIT);
    }

    @Test
    void anApplicationThatDoesNotStopInTimeIsKilled() {
        supervisor = supervisor(Duration.ofMillis(300));
        CompletableFuture<Integer> run = start(app("stubborn", "trap '' TERM; echo ready $$; " + FOREVER));
        awaitLine("stubborn │ ready ");
        ProcessHandle process = processAfter("stubborn │ ready ");

        supervisor.requestStop();

        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
        assertThat(lines()).contains("⚠  App \"stubborn\" did not stop within 0.3 s and was killed.");
        assertThat(process.isAlive()).isFalse();
    }

    @Test
    void anApplicationCanFinishWithinTheGracePeriod() {
        CompletableFuture<Integer> run =
                start(app("tidy", "trap 'echo saved; exit 0' TERM; echo ready; tail -f /dev/null & wait"));
        awaitLine("tidy │ ready");

        supervisor.requestStop();

        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
        assertThat(lines()).contains("tidy │ saved", "✅  Stopped app \"tidy\".");
    }

    @Test
    void anApplicationThatCannotBeStartedStopsTheRun() {
        AppPlan impossible =
                new AppPlan("impossible", directory, List.of("/no/such/program"), Map.of(), LogDestination.console);

        int exitCode = supervisor.run(List.of(app("first", FOREVER), impossible, app("never", "echo never")));

        assertThat(exitCode).isEqualTo(1);
        assertThat(lines()).anyMatch(line -> line.startsWith("❌  App \"impossible\" could not be started: "));
        assertThat(lines()).contains("✅  Stopped app \"first\".");
        assertThat(lines()).noneMatch(line -> line.contains("never"));
    }

    @Test
    void theLogFileContainsTheOutputWithoutColours() throws IOException {
        supervisor.run(List.of(app("both", "printf '\\033[31mred\\033[0m plain\\n'", LogDestination.fileAndConsole)));

        assertThat(directory.resolve(".dapr/logs/both_app_20261101100000.log")).hasContent("red plain");
        assertThat(lines()).contains("both │ \u001B[31mred\u001B[0m plain");
    }

    @Test
    void outputToTheFileOnlyIsNotPrinted() throws IOException {
        supervisor.run(List.of(app("quiet", "echo hush", LogDestination.file)));

        assertThat(directory.resolve(".dapr/logs/quiet_app_20261101100000.log")).hasContent("hush");
        assertThat(lines()).noneMatch(line -> line.contains("hush"));
    }

    @Test
    void outputToTheTerminalOnlyIsNotWrittenToAFile() {
        supervisor.run(List.of(app("loud", "echo hello")));

        assertThat(Files.exists(directory.resolve(".dapr"))).isFalse();
    }

    @Test
    void afterAStopRequestNoApplicationIsStarted() {
        supervisor.requestStop();

        assertThat(supervisor.run(List.of(app("unborn", "echo alive")))).isZero();
        assertThat(lines()).noneMatch(line -> line.contains("unborn"));
    }

    @Test
    void anApplicationStartsWhenThoseItDependsOnAreReady() throws IOException {
        int port = new LocalPorts().next();
        AppPlan server = app("server", "echo starting; " + FOREVER)
                .withEnvironment(Map.of("APP_PORT", "" + port, "INLAY_API_ENABLED", "false"));
        AppPlan client = app("client", "echo hello").withLifecycle(new Lifecycle(List.of("server"), false));
        CompletableFuture<Integer> run = start(client, server);
        awaitLine("server │ starting");
        assertThat(lines()).noneMatch(line -> line.contains("client"));

        try (ServerSocket open = new ServerSocket(port)) {
            assertThat(open.isBound()).isTrue();
            awaitLine("client │ hello");
        }

        supervisor.requestStop();
        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
    }

    @Test
    void anApplicationCanDependOnOneThatDoesItsWorkAndEnds() {
        AppPlan client = app("client", "echo hello").withLifecycle(new Lifecycle(List.of("migration"), false));

        assertThat(supervisor.run(List.of(client, app("migration", "echo migrated"))))
                .isZero();

        assertThat(lines()).containsSubsequence("migration │ migrated", "client │ hello");
    }

    @Test
    void theRunEndsIfAnApplicationIsMissingThatOthersDependOn() {
        AppPlan client = app("client", "echo hello").withLifecycle(new Lifecycle(List.of("broken"), false));

        assertThat(supervisor.run(List.of(client, app("broken", "exit 1")))).isEqualTo(1);

        assertThat(lines())
                .contains("❌  App \"client\" could not be started: it depends on \"broken\", which has ended.");
    }

    @Test
    void anApplicationCanBeStoppedAndStartedAgainWhileTheOthersContinue() {
        CompletableFuture<Integer> run =
                start(app("one", "echo ready $$; " + FOREVER), app("other", "echo ready; " + FOREVER));
        awaitLine("one │ ready ");
        awaitLine("other │ ready");

        supervisor.restart("one", "app.js has changed.");
        await().atMost(LIMIT).until(() -> countLines("one │ ready ") == 2);
        supervisor.stop("one");
        awaitLine("ℹ️  App \"one\" was stopped.");
        supervisor.restart("one", "");
        await().atMost(LIMIT).until(() -> countLines("one │ ready ") == 3);
        supervisor.stop("one");
        supervisor.restart("one", "");
        await().atMost(LIMIT).until(() -> countLines("one │ ready ") == 4);

        supervisor.requestStop();
        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
        assertThat(lines()).contains("ℹ️  app.js has changed.");
        assertThat(countLines("other │ ready")).isEqualTo(1);
    }

    @Test
    void aWatchedApplicationThatHasFailedWaitsForItsRepair() {
        AppPlan broken = app("broken", "echo no; exit 1").withLifecycle(new Lifecycle(List.of(), true));
        CompletableFuture<Integer> run = start(broken);
        awaitLine("❌  App \"broken\" exited with error code: 1");

        supervisor.restart("broken", "");
        await().atMost(LIMIT).until(() -> countLines("broken │ no") == 2);

        assertThat(run).isNotDone();
        supervisor.requestStop();
        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
    }

    @Test
    void anApplicationIsStartedAgainAlthoughOneItDependsOnHasEnded() {
        AppPlan dependent =
                app("dependent", "echo ready; " + FOREVER).withLifecycle(new Lifecycle(List.of("first"), false));
        CompletableFuture<Integer> run = start(app("first", "echo ready $$; " + FOREVER), dependent);
        awaitLine("dependent │ ready");
        processAfter("first │ ready ").destroyForcibly();
        awaitLine("❌  App \"first\" exited with error code: ");

        supervisor.restart("dependent", "");
        await().atMost(LIMIT).until(() -> countLines("dependent │ ready") == 2);

        supervisor.requestStop();
        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
    }

    @Test
    void anApplicationIsStartedAgainWhenItsChildrenHaveEnded() {
        String child = "trap 'sleep 0.3; touch ended; exit' TERM; echo ready; while true; do sleep 0.05; done";
        CompletableFuture<Integer> run = start(app("one", "ls ended; (" + child + ") & wait"));
        awaitLine("one │ ready");

        supervisor.restart("one", "");
        await().atMost(LIMIT).until(() -> countLines("one │ ready") == 2);

        assertThat(lines()).contains("one │ ended");
        supervisor.requestStop();
        assertThat(run).succeedsWithin(LIMIT).isEqualTo(0);
    }

    private long countLines(String start) {
        return lines().stream().filter(line -> line.startsWith(start)).count();
    }

    private Supervisor supervisor(Duration gracePeriod) {
        return new Supervisor(terminal, AppStarter.prefixing(terminal, new AppOutput.Style(0, false)), gracePeriod);
    }

    private CompletableFuture<Integer> start(AppPlan... plans) {
        return CompletableFuture.supplyAsync(() -> supervisor.run(List.of(plans)));
    }

    private AppPlan app(String appId, String script) {
        return app(appId, script, LogDestination.console);
    }

    private AppPlan app(String appId, String script, LogDestination destination) {
        return new AppPlan(appId, directory, List.of("/bin/sh", "-c", script), Map.of(), destination);
    }

    private List<String> lines() {
        return output.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private void awaitLine(String start) {
        await().atMost(LIMIT).until(() -> lines().stream().anyMatch(line -> line.startsWith(start)));
    }

    private ProcessHandle processAfter(String start) {
        return lines().stream()
                .filter(line -> line.startsWith(start))
                .map(line -> Long.parseLong(line.substring(start.length())))
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .findFirst()
                .orElseThrow();
    }
}
