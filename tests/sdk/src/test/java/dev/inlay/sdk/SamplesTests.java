package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Dapr's sample applications run unmodified with the Inlay sidecar. The tests are skipped unless the environment
 * variable {@code SAMPLES_DIR} is set to the folder that contains the samples.
 */
class SamplesTests {

    private static final String PERSISTED = "Successfully persisted state";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init")
    private TestRuntimes runtimes;

    @BeforeEach
    void open() throws IOException {
        String samples = System.getenv("SAMPLES_DIR");
        Toolchain.assume(
                samples != null && Files.isDirectory(Path.of(samples, "hello-kubernetes")),
                "skipped: set SAMPLES_DIR to a folder with Dapr's samples hello-kubernetes and hello-world");
        Toolchain.assumeNode();
        Toolchain.assumePython();
        runtimes = new TestRuntimes(folder);
    }

    @AfterEach
    void close() throws Exception {
        if (runtimes != null) {
            runtimes.close();
        }
    }

    private static Path copy(String sample) throws IOException {
        return Toolchain.copy(
                Path.of(System.getenv("SAMPLES_DIR")).resolve(sample), Toolchain.target("samples/" + sample));
    }

    private record Sample(Daprd sidecar, ScriptProcess application) {}

    private Sample node(String sample) throws IOException {
        int port = FreePorts.find();
        Daprd sidecar = runtimes.start(runtimes.sidecar("nodeapp").appPort(port));
        Path node = Toolchain.nodePackages(copy(sample + "/node"));
        return new Sample(sidecar, startApplication(sidecar, node, port, List.of("node", "app.js")));
    }

    private Sample python(String sample) throws IOException {
        Daprd sidecar = runtimes.start(runtimes.sidecar("pythonapp"));
        Path python = copy(sample + "/python");
        return new Sample(sidecar, startApplication(sidecar, python, 0, List.of(Toolchain.python(), "app.py")));
    }

    private ScriptProcess startApplication(Daprd sidecar, Path folder, int port, List<String> command)
            throws IOException {
        Map<String, Object> environment = Map.of(
                "APP_PORT",
                port,
                "DAPR_HTTP_PORT",
                sidecar.httpPort(),
                "DAPR_GRPC_PORT",
                sidecar.grpcPort(),
                "DAPR_HTTP_ENDPOINT",
                "http://localhost:" + sidecar.httpPort(),
                "DAPR_GRPC_ENDPOINT",
                "http://localhost:" + sidecar.grpcPort());
        return runtimes.closeLater(ScriptProcess.start(folder, runtimes.createFolder("sample"), environment, command));
    }

    private static String invoke(Daprd sidecar, String verb, String method, String body) {
        HttpResponse<byte[]> response =
                sidecar.send(verb, "/v1.0/invoke/nodeapp/method/" + method, body, "content-type", "application/json");
        String text = new String(response.body(), StandardCharsets.UTF_8);
        assertThat(response.statusCode()).as(text).isEqualTo(200);
        return text;
    }

    /** Returns the order from Redis, which must have the data layout of Dapr's Redis state store. */
    private Map<String, String> storedOrder() {
        assertThat(runtimes.redis().commands().keys("*")).containsExactly("nodeapp||order");
        return runtimes.redis().commands().hgetall("nodeapp||order");
    }

    private static void awaitApplication(Sample sample) {
        sample.application().awaitLine("Node App listening");
        await().atMost(LIMIT)
                .until(() -> sample.sidecar()
                                .send("GET", "/v1.0/invoke/nodeapp/method/order", "")
                                .statusCode()
                        != 500);
    }

    private static void awaitOrders(Sample node, Sample python, int count) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(node.application().linesWith(PERSISTED))
                        .as(() -> node.application().output()
                                + python.application().output())
                        .hasSizeGreaterThanOrEqualTo(count));
    }

    @Test
    void helloKubernetesStoresOrdersAndFindsThemAfterARestart() throws Exception {
        Sample node = node("hello-kubernetes");
        awaitApplication(node);
        Sample python = python("hello-kubernetes");
        awaitOrders(node, python, 3);
        python.application().close();
        assertThat(node.application().lines()).contains("Got a new order! Order ID: 1", PERSISTED + " for Order ID: 1");
        assertThat(invoke(node.sidecar(), "GET", "ports", ""))
                .contains("http://localhost:" + node.sidecar().httpPort());

        String last = invoke(python.sidecar(), "GET", "order", "");
        assertThat(last).matches("\\{\"orderId\":\\d+}");
        assertThat(storedOrder()).containsEntry("data", last).containsKey("version");

        node.application().close();
        node.sidecar().close();
        Sample restarted = node("hello-kubernetes");
        awaitApplication(restarted);
        assertThat(invoke(restarted.sidecar(), "GET", "order", "")).isEqualTo(last);
        assertThat(storedOrder()).containsEntry("data", last);
    }

    @Test
    void helloWorldRespondsToTheCallsOfItsTutorial() throws Exception {
        Sample node = node("hello-world");
        awaitApplication(node);
        String sample = Files.readString(copy("hello-world/node").resolve("sample.json"));
        invoke(node.sidecar(), "POST", "neworder", sample);
        assertThat(invoke(node.sidecar(), "GET", "order", "")).isEqualTo("{\"orderId\":\"42\"}");
        assertThat(storedOrder()).containsEntry("data", "{\"orderId\":\"42\"}").containsEntry("version", "1");

        Sample python = python("hello-world");
        awaitOrders(node, python, 3);
        python.application().close();
        assertThat(node.application().lines())
                .contains("Got a new order! Order ID: 42", "Got a new order! Order ID: 1", PERSISTED + ".");
        assertThat(python.application().output()).doesNotContain("HTTP ");
    }
}
