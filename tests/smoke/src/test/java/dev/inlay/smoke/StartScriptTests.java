package dev.inlay.smoke;

import static dev.inlay.smoke.SampleProject.launcher;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code inlay run} with a command that does not show the starter inside its application. */
class StartScriptTests {

    private static final String SERVING = "Serving calls of app id 'orders'";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path home;

    private final int appPort = OrderServiceClient.freePort();
    private final int apiPort = OrderServiceClient.freePort();

    @BeforeAll
    static void buildPrograms(@TempDir Path home) {
        SampleProject.buildPrograms(home);
    }

    @AfterEach
    void stopControlPlane() {
        InlayRunTests.stopControlPlane(home);
    }

    @Test
    void theStarterTakesTheIdTheComponentsAndThePortsOfTheSidecar() throws IOException {
        Files.createDirectories(home.resolve("res"));
        Files.writeString(home.resolve("res/store.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: statestore}
                spec: {type: state.sqlite, version: v1, metadata: [{name: connectionString, value: orders.db}]}
                """);
        String java = String.join(" ", ExtractedJars.command(BuildArtifacts.orderService()));
        try (Program run = run("--sidecar=false", java)) {
            run.awaitLine(SERVING);
            assertThat(new OrderServiceClient(appPort).place("42").statusCode()).isEqualTo(200);
        }

        try (Program run = run("--app-max-concurrency=4", java)) {
            run.awaitLine(SERVING);

            assertThat(new OrderServiceClient(apiPort)
                            .get("/v1.0/invoke/orders/method/order")
                            .body())
                    .contains("42");
            assertThat(run.output())
                    .contains("its sidecar is stopped", "run with --app-id order-service")
                    .containsPattern("Ignored, .*--app-max-concurrency");
            assertThat(run.descendants())
                    .noneMatch(
                            process -> process.info().commandLine().orElse("").contains("--app-id=orders"));
            try (Stream<Path> runs = Files.list(home.resolve(".inlay/runs"))) {
                assertThat(runs)
                        .isNotEmpty()
                        .allSatisfy(file -> assertThat(file).content().doesNotContain("daprdPid"));
            }
            assertThat(home.resolve(".inlay/state/order-service.db")).doesNotExist();
        }
    }

    private Program run(String flag, String script) {
        return launcher(
                        "run",
                        flag,
                        "--app-id=orders",
                        "--resources-path=res",
                        "--app-port=" + appPort,
                        "--dapr-http-port=" + apiPort,
                        "--",
                        "sh",
                        "-c",
                        script)
                .start(home);
    }
}
