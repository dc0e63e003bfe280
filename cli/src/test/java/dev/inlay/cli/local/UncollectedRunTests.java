package dev.inlay.cli.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.cli.CommandLineCase;
import dev.inlay.cli.InlayProcess;
import dev.inlay.cli.registry.RegisteredRun;
import dev.inlay.cli.registry.RunRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A script starts {@code inlay run} and does not wait for it, so that the run stays a zombie after its exit. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class UncollectedRunTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    @TempDir
    Path temporary;

    private Path directory;
    private Process script;
    private RegisteredRun run;

    @BeforeEach
    void startTheRun() throws IOException {
        directory = temporary.toRealPath();
        // Not tail -f, which exits by itself when the run that reads its output is killed.
        Files.writeString(
                directory.resolve("inlay.yaml"),
                "{version: 1, apps: [{appDirPath: ., appID: idle, sidecar: false, command: [sleep, '600']}]}");
        ProcessBuilder builder = InlayProcess.builder(directory, directory.resolve("output"), "run", "-f", ".");
        builder.command().addAll(0, List.of("sh", "-c", "\"$@\" & exec tail -f /dev/null", "sh"));
        script = builder.start();
        await().atMost(LIMIT).until(() -> inlay("list").contains("idle"));
        run = RunRegistry.in(directory).runs().get(0);
    }

    @AfterEach
    void stopTheScript() {
        run.apps().forEach(app -> app.process().ifPresent(ProcessHandle::destroyForcibly));
        script.descendants().forEach(ProcessHandle::destroyForcibly);
        script.destroyForcibly();
    }

    @Test
    void stopReturnsBeforeTheRunIsCollected() {
        assertThat(CompletableFuture.supplyAsync(() -> inlay("stop", "-f", ".")))
                .succeedsWithin(LIMIT)
                .asString()
                .contains("stopped successfully");

        assertThat(directory.resolve("output")).content().contains("Stopped app \"idle\".");
        assertThat(ProcessHandle.of(run.pid())).as("the zombie").isPresent();
    }

    @Test
    void theApplicationsOfAKilledRunAreStopped() {
        run.process().orElseThrow().destroyForcibly();
        await().atMost(LIMIT).until(() -> run.process().isEmpty());

        assertThat(inlay("stop", "-f", ".")).contains("stopped successfully");

        assertThat(run.apps().get(0).process()).isEmpty();
    }

    private String inlay(String... arguments) {
        return CommandLineCase.run(Clock.systemUTC(), Map.of("HOME", directory.toString()), directory, arguments)
                .output();
    }
}
