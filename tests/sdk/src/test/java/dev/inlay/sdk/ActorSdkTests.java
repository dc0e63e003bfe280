package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.sdk.CounterActors.Counter;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.FreePorts;
import io.dapr.actors.ActorId;
import io.dapr.actors.client.ActorClient;
import io.dapr.actors.client.ActorProxyBuilder;
import io.dapr.config.Properties;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Actors that are written with Dapr's SDKs for Java and Python keep state and have reminders and timers, with the sidecar and with
 * an application that serves Dapr's API itself. Both SDKs call them.
 */
class ActorSdkTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init")
    private TestRuntimes runtimes;

    @BeforeEach
    void open() throws IOException {
        runtimes = new TestRuntimes(folder);
    }

    @AfterEach
    void close() throws Exception {
        runtimes.close();
    }

    @Test
    void javaActorsWithTheSidecar() throws Exception {
        int port = FreePorts.find();
        Daprd sidecar = sidecar("java", port);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        startApplication(
                folder,
                port,
                sidecar,
                List.of(
                        java,
                        "-cp",
                        System.getProperty("java.class.path"),
                        CounterActors.class.getName(),
                        String.valueOf(port),
                        String.valueOf(sidecar.httpPort()),
                        String.valueOf(sidecar.grpcPort())));
        checkCounters(CounterActors.TYPE, sidecar.httpPort(), sidecar.grpcPort());
    }

    @Test
    void javaActorsInAnApplicationWithTheStarter() throws Exception {
        // The SDK has to know the ports before the application has started.
        int httpPort = FreePorts.find();
        int grpcPort = FreePorts.find();
        runtimes.embedded(
                CounterApplication.class,
                "embedded",
                "--inlay.api.http-port=" + httpPort,
                "--inlay.api.grpc-port=" + grpcPort);
        checkCounters(CounterActors.TYPE, httpPort, grpcPort);
    }

    @Test
    void pythonActorsWithTheSidecar() throws Exception {
        int port = FreePorts.find();
        Daprd sidecar = sidecar("python", port);
        startApplication(Toolchain.pythonScripts(), port, sidecar, List.of(Toolchain.python(), "counter_app.py"));
        checkCounters("PythonCounter", sidecar.httpPort(), sidecar.grpcPort());
    }

    private Daprd sidecar(String appId, int appPort) throws IOException {
        return runtimes.start(runtimes.sidecar(appId)
                .appPort(appPort)
                .flag("--placement-host-address=local")
                .flag("--scheduler-host-address=local"));
    }

    private void startApplication(Path workingFolder, int port, Daprd sidecar, List<String> command)
            throws IOException {
        Map<String, Object> environment =
                Map.of("APP_PORT", port, "DAPR_HTTP_PORT", sidecar.httpPort(), "DAPR_GRPC_PORT", sidecar.grpcPort());
        runtimes.closeLater(ScriptProcess.start(workingFolder, runtimes.createFolder("actors"), environment, command));
    }

    private void checkCounters(String type, int httpPort, int grpcPort) throws Exception {
        Map<String, String> ports = Map.of(
                Properties.HTTP_PORT.getName(), String.valueOf(httpPort),
                Properties.GRPC_PORT.getName(), String.valueOf(grpcPort));
        try (ActorClient client = new ActorClient(new Properties(ports))) {
            ActorProxyBuilder<Counter> counters = new ActorProxyBuilder<>(type, Counter.class, client);
            Counter counter = counters.build(new ActorId("java-" + UUID.randomUUID()));
            await().atMost(LIMIT).ignoreExceptions().until(() -> add(counter, 0) == 0);
            assertThat(add(counter, 2)).isEqualTo(2);
            assertThat(add(counter, 3)).isEqualTo(5);
            counter.remind(10).block(LIMIT);
            await("the reminder").atMost(LIMIT).until(() -> add(counter, 0) == 15);
            counter.tick(100).block(LIMIT);
            await("the timer").atMost(LIMIT).until(() -> add(counter, 0) == 115);
        }
        checkWithPython(type, httpPort, grpcPort);
    }

    private static int add(Counter counter, int amount) {
        Integer total = counter.add(amount).block(LIMIT);
        assertThat(total).isNotNull();
        return total;
    }

    private void checkWithPython(String type, int httpPort, int grpcPort) throws IOException {
        Map<String, Object> environment = Map.of(
                "DAPR_HTTP_PORT", httpPort, "DAPR_GRPC_PORT", grpcPort, "ACTOR_TYPE", type, "ACTOR_ID", "python");
        List<String> command = List.of(Toolchain.python(), "counter_client.py");
        try (ScriptProcess client =
                ScriptProcess.start(Toolchain.pythonScripts(), runtimes.createFolder("client"), environment, command)) {
            client.awaitSuccess(LIMIT);
            assertThat(client.lines()).contains("ok - state", "ok - reminder", "ok - timer");
        }
    }
}
