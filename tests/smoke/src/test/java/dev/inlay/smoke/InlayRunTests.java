package dev.inlay.smoke;

import static dev.inlay.smoke.SampleProject.launcher;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code inlay run} with the run file of the repository, except for the port, and with flags. */
class InlayRunTests {

    private static final String ORDER_SERVICE_PREFIX = "order-service  │ ";
    private static final String CLIENT_SERVICE_PREFIX = "client-service │ ";
    private static final String LINK = "Dashboard: http://localhost:";

    /** Archives are made with a low priority, so on a busy machine they take long. */
    private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(15);

    /** The control plane ends some seconds after the last run. */
    private static final Duration CONTROL_PLANE_END = Duration.ofMinutes(2);

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path home;

    private final int port = OrderServiceClient.freePort();
    private Path project = Path.of("");

    @SuppressWarnings("NullAway.Init")
    private Program inlay;

    @BeforeAll
    static void buildPrograms(@TempDir Path home) {
        SampleProject.buildPrograms(home);
    }

    @BeforeEach
    void createProject() throws IOException {
        project = SampleProject.create(home.resolve("project"), port);
    }

    @AfterEach
    void stop() {
        inlay.close();
        stopControlPlane(home);
    }

    /** The process that all runs share would write into the home folder while that is deleted. */
    static void stopControlPlane(Path home) {
        ProcessHandle.allProcesses()
                .filter(process -> process.info().commandLine().orElse("").contains("--registration=" + home))
                .forEach(process -> {
                    process.destroyForcibly();
                    process.onExit().join();
                });
    }

    @Test
    void runsBothServicesUntilCtrlCIsPressed() throws IOException {
        inlay = launcher("run", "--no-cache", "-f", project).start(home);
        inlay.awaitLine(OrderLog.PERSISTED);
        inlay.awaitLine("Order 1 was accepted");
        inlay.awaitLine("Order 1 was stored");
        inlay.awaitLine(LINK);
        List<ProcessHandle> processes = inlay.descendants();

        assertShortStart();
        OrderServiceClient orders = new OrderServiceClient(port);
        orders.post("/checkouts/42?price=5", "");
        orders.post("/checkouts/42/approval", "");
        inlay.awaitLine("Shipped order 42");
        assertThat(readLog("order-service")).contains("Data: state of 'statestore'");
        assertThat(inlay.lines())
                .anyMatch(line -> line.equals(ORDER_SERVICE_PREFIX + OrderLog.RECEIVED + 1))
                .anyMatch(line -> line.startsWith(CLIENT_SERVICE_PREFIX) && line.contains("Order 1 was accepted"));
        assertThat(readLog("order-service")).contains(OrderLog.PERSISTED + 1).doesNotContain("│");
        assertThat(readLog("client-service")).contains("Order 1 was accepted");

        inlay.pressCtrlC();

        assertThat(inlay.awaitExit()).isZero();
        assertThat(inlay.linesWith("Stopped app \"order-service\".")).hasSize(1);
        assertThat(inlay.linesWith("Stopped app \"client-service\".")).hasSize(1);
        assertThat(processes).as("both services and the control plane").hasSize(3);
        assertThat(processes).filteredOn(ProcessHandle::isAlive).hasSizeLessThan(2);
        await().atMost(CONTROL_PLANE_END).until(() -> processes.stream().noneMatch(ProcessHandle::isAlive));
    }

    /** At most 15 lines come before the first order, and only lines about orders after the link. */
    private void assertShortStart() {
        List<String> lines = inlay.lines();
        List<String> start = lines.subList(0, lines.indexOf(ORDER_SERVICE_PREFIX + OrderLog.RECEIVED + 1));
        assertThat(start).hasSizeLessThanOrEqualTo(15).anyMatch(line -> line.contains(LINK));
        String output = String.join("\n", lines);
        assertThat(output.substring(output.lastIndexOf(LINK)).lines().skip(1))
                .allMatch(line -> line.matches("(?i).* │ .*order.*"));
    }

    @Test
    void aSidecarWithoutACommandServesAnApplicationThatRunsAlready() throws Exception {
        HttpServer debugged = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        CompletableFuture<String> job = new CompletableFuture<>();
        debugged.createContext("/job/", exchange -> {
            job.complete(exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        Path resources = Files.createDirectories(home.resolve("shop/.dapr/resources"));
        Files.writeString(home.resolve("shop/secrets.json"), "{\"key\": \"of shop\"}");
        Files.writeString(resources.resolve("secrets.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: secrets}
                spec: {type: secretstores.local.file, version: v1, metadata: [{name: secretsFile, value: secrets.json}]}
                """);
        Files.writeString(
                home.resolve("dapr.yaml"), """
                version: 1
                common: {schedulerHostAddress: localhost, placementHostAddress: "localhost:50005"}
                apps: [{appDirPath: shop, appPort: %d, daprHTTPPort: %d}]
                """.formatted(debugged.getAddress().getPort(), port));
        debugged.start();
        try {
            inlay = launcher("run", "-f", home).start(home);
            inlay.awaitLine("only its sidecar runs");

            assertThat(new OrderServiceClient(port)
                            .get("/v1.0/secrets/secrets/key")
                            .body())
                    .contains("of shop");
            HttpRequest schedule = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + port + "/v1.0-alpha1/jobs/now"))
                    .POST(HttpRequest.BodyPublishers.ofString("{\"dueTime\": \"0s\"}"))
                    .build();
            assertThat(HttpClient.newHttpClient()
                            .send(schedule, HttpResponse.BodyHandlers.discarding())
                            .statusCode())
                    .isEqualTo(204);
            assertThat(job).succeedsWithin(Program.TIMEOUT).isEqualTo("/job/now");
        } finally {
            debugged.stop(0);
        }

        try (Program stop = launcher("stop", "shop").start(home)) {
            assertThat(stop.awaitExit()).isZero();
        }
        assertThat(inlay.awaitExit()).as(inlay::output).isZero();
    }

    @Test
    void theSecondRunUsesTheClassArchivesThatTheFirstHasMade() throws IOException {
        SampleProject.useOnlyTheFirstCompiler(project);
        inlay = launcher("run", "-f", project).start(home);
        await().atMost(ARCHIVE_TIMEOUT)
                .untilAsserted(() -> assertThat(classArchives()).hasSize(2));
        inlay.pressCtrlC();
        assertThat(inlay.awaitExit()).as(inlay::output).isZero();

        inlay = launcher("run", "--no-dashboard", "-f", project).start(home);
        inlay.awaitLine(OrderLog.PERSISTED);

        assertThat(classArchives())
                .hasSize(2)
                .allMatch(archive -> inlay.descendants().stream()
                        .anyMatch(service -> List.of(service.info().arguments().orElseThrow())
                                .contains("-XX:SharedArchiveFile=" + archive)));
    }

    @Test
    void aControlPlaneThatWasBuiltWithoutAClassArchiveGetsOneAtItsFirstStart() throws IOException {
        Path target = Files.createDirectories(home.resolve("target/bin")).getParent();
        Path jar = Files.copy(BuildArtifacts.controlPlaneJar(), target.resolve("inlay-control-plane.jar"));
        Path program = Files.copy(BuildArtifacts.placement(), target.resolve("bin/control-plane"));
        Path archive = target.resolve("inlay-control-plane.jsa");
        String java = BuildArtifacts.java().toString();
        inlay = Program.command(List.of(
                        java,
                        "-Dinlay.control-plane=" + program,
                        "-jar",
                        BuildArtifacts.commandLine().toString(),
                        "run",
                        "--sidecar=false",
                        "--",
                        "tail",
                        "-f",
                        "/dev/null"))
                .start(home);

        await().atMost(ARCHIVE_TIMEOUT).until(() -> Files.exists(archive));

        try (Program second = Program.command(
                        List.of(java, "-XX:SharedArchiveFile=" + archive, "-Xlog:class+load", "-jar", jar.toString()))
                .start(home)) {
            second.awaitLine("dev.inlay.controlplane.ControlPlane source: shared objects file");
        }
    }

    private List<Path> classArchives() {
        try (Stream<Path> files = Files.walk(home.resolve(".inlay/cache"))) {
            return files.filter(file -> file.endsWith("classes.jsa")).toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // Folders come and go while the archives are made.
        }
    }

    @Test
    void buildsNothingIfNothingHasChanged() {
        inlay = launcher("--version").start(home);

        assertThat(inlay.awaitExit()).isZero();
        assertThat(inlay.output()).doesNotContain("Building").contains("CLI version");
    }

    @Test
    void prefersJavaHomeToAnOldJavaOnThePath() throws IOException {
        Path oldJava = Files.createDirectories(home.resolve("old/bin")).resolve("java");
        Files.writeString(oldJava, "#!/bin/sh\necho 'openjdk version \"11.0.1\"' >&2\n");
        assertThat(oldJava.toFile().setExecutable(true)).isTrue();

        inlay = launcher("run", "--sidecar=false", "--app-id", "version", "--", "java", "-version")
                .with("PATH", oldJava.getParent() + ":" + System.getenv("PATH"))
                .with("JAVA_HOME", System.getProperty("java.home"))
                .start(home);

        assertThat(inlay.awaitExit()).isZero();
        assertThat(inlay.output()).contains(System.getProperty("java.version")).doesNotContain("11.0.1");
    }

    @Test
    void reportsTheExitOfAServiceAndKeepsTheOtherRunning() throws IOException {
        SampleProject.useOnlyTheFirstCompiler(project);
        inlay = Program.jar(BuildArtifacts.commandLine(), "run", "--no-cache", "-f", project.toString())
                .start(home);
        inlay.awaitLine(OrderLog.PERSISTED);
        long client = processId("client-service");

        Program.send("KILL", ProcessHandle.of(client).stream());

        inlay.awaitLine("App \"client-service\" exited with error code: 137");
        assertThat(new OrderServiceClient(port).place("1000").statusCode()).isEqualTo(200);
        inlay.awaitLine(OrderLog.PERSISTED + 1000);
        inlay.send("TERM");
        assertThat(inlay.awaitExit()).isZero();
        assertThat(inlay.linesWith("Stopped app \"order-service\".")).hasSize(1);
    }

    @Test
    void runsOneServiceWithFlagsAndPassesThePortsToIt() {
        String[] arguments = {
            "run",
            "--no-cache",
            "--app-id",
            "order-service",
            "--app-port",
            Integer.toString(port),
            "--dapr-http-port",
            "3555",
            "--dapr-grpc-port",
            "50055",
            "--",
            "java",
            "-XX:TieredStopAtLevel=1",
            "-jar",
            BuildArtifacts.orderService().toString()
        };
        inlay = Program.jar(BuildArtifacts.commandLine(), arguments).start(home);
        inlay.awaitLine("Serving calls of app id 'order-service'");

        assertThat(new OrderServiceClient(port).get("/ports").body())
                .isEqualTo("{\"DAPR_HTTP_PORT\":\"3555\",\"DAPR_GRPC_PORT\":\"50055\"}");
        assertThat(inlay.output()).doesNotContain("│");
    }

    private long processId(String appId) {
        String message = "Started app \"" + appId + "\" with process id ";
        return Long.parseLong(
                inlay.linesWith(message).get(0).substring(message.length()).replaceAll("\\D.*", ""));
    }

    private String readLog(String appId) throws IOException {
        try (Stream<Path> logs = Files.list(project.resolve(appId).resolve(".dapr/logs"))) {
            List<Path> files = logs.toList();
            assertThat(files).hasSize(1);
            return Files.readString(files.get(0));
        }
    }
}
