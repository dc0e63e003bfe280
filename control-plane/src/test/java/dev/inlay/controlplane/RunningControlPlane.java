package dev.inlay.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.testkit.internal.controlplane.FakeApiServer;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/** Runs the control plane on its own thread, without log output, against a mock API server. */
final class RunningControlPlane {

    static final Duration LIMIT = Duration.ofSeconds(30);

    private final LogOutput noOutput = LogOutput.to(OutputStream.nullOutputStream(), TimeSource.system());
    private final ProcessExit exit = new ProcessExit(noOutput, code -> {});
    private final int healthz = FreePorts.find();
    private final CompletableFuture<Integer> code;

    /** Starts the program with these flags. The kubeconfig is written to the folder. */
    RunningControlPlane(FakeApiServer cluster, Path folder, List<String> flags) throws IOException {
        List<String> arguments = new ArrayList<>(flags);
        arguments.addAll(List.of(
                "--kubeconfig=" + Files.writeString(folder.resolve("kubeconfig"), cluster.kubeconfig()),
                "--healthz-listen-address=127.0.0.1",
                "--healthz-port=" + healthz,
                "--enable-metrics=false"));
        this.code = CompletableFuture.supplyAsync(
                () -> new ControlPlane(RunningControlPlane::environmentVariable, System.err, noOutput, exit)
                        .run(arguments),
                task -> new Thread(task, "control-plane").start());
    }

    /** Waits until {@code /healthz} answers with this status. */
    void awaitHealth(int status) {
        await().atMost(LIMIT).until(() -> code.isDone() || health() == status);
        assertThat(code).isNotDone();
    }

    /** Requests a regular shutdown and checks the exit code. */
    void shutDown() {
        exit.terminate("the test is over");
        assertThat(code).succeedsWithin(LIMIT).isEqualTo(0);
    }

    private int health() {
        Integer status = HttpClient.create()
                .get()
                .uri("http://127.0.0.1:" + healthz + "/healthz")
                .response()
                .map(response -> response.status().code())
                .onErrorResume(notYet -> Mono.just(0))
                .block(LIMIT);
        return status == null ? 0 : status;
    }

    private static @Nullable String environmentVariable(String name) {
        return switch (name) {
            case "NAMESPACE" -> "default";
            case "SIDECAR_IMAGE" -> "daprd";
            case "DAPR_UNSAFE_SKIP_CONTAINER_UID_GID_CHECK" -> "true";
            default -> null;
        };
    }
}
