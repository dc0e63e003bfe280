package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both hosts of actors, placement and the scheduler get SIGTERM one after the other, under the {@link LedgerLoad}. */
@SuppressWarnings("NullAway.Init")
class RollingRestartTests {

    /** Calls of 3 s need more than the default of 2 s. The rest is for a machine under load. */
    static final String DRAIN_TIMEOUT = "7s";

    private static final String SIDECAR_READY = "dapr initialized. Status: Running.";

    @TempDir
    private Path home;

    private final int placementPort = OrderServiceClient.freePort();
    private final int schedulerPort = OrderServiceClient.freePort();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<AutoCloseable> started = new ArrayList<>();
    private final List<Program> programs = new ArrayList<>();
    private Path resources;
    private Path configuration;

    @BeforeEach
    void startStore() throws IOException {
        RedisProcess redis = new RedisProcess(Files.createDirectories(home.resolve("redis")));
        started.add(redis);
        redis.start();
        resources = Files.createDirectories(home.resolve("resources"));
        Files.writeString(resources.resolve("statestore.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: statestore}
                spec:
                  type: state.redis
                  version: v1
                  initTimeout: 1m
                  metadata: [{name: redisHost, value: "%s"}, {name: actorStateStore, value: "true"}]
                """.formatted(redis.address()));
        configuration = Files.writeString(home.resolve("config.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Configuration
                metadata: {name: config}
                spec:
                  nameResolution: {component: sqlite, version: v1, configuration: {connectionString: "%s"}}
                """.formatted(home.resolve("registry.db")));
    }

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        Collections.reverse(started);
        for (AutoCloseable part : started) {
            part.close();
        }
    }

    @Test
    void noCallFailsWithSidecars() throws Exception {
        restartEverything("sidecars", SIDECAR_READY, () -> {
            int port = OrderServiceClient.freePort();
            LedgerServer application = new LedgerServer(new ActorApi(client, port), threads);
            started.add(application);
            return sidecar(
                    "ledger",
                    port,
                    "--app-port=" + application.port(),
                    "--resources-path=" + resources,
                    "--scheduler-host-address=127.0.0.1:" + schedulerPort);
        });
    }

    @Test
    void noCallFailsWithTheStarter() throws Exception {
        String classPath = compileApplication();
        restartEverything(
                "embedded",
                "Serving calls of app id",
                () -> start(Program.command(List.of(
                        BuildArtifacts.java().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        classPath,
                        "ledger.LedgerApplication",
                        "--spring.application.name=ledger",
                        "--spring.reactor.netty.shutdown-quiet-period=0s",
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--management.tracing.export.enabled=false",
                        "--spring.data.redis.repositories.enabled=false",
                        "--inlay.resources-paths=" + resources,
                        "--inlay.shutdown-grace=25s",
                        "--inlay.actors.drain-timeout=" + DRAIN_TIMEOUT,
                        "--inlay.actors.placement-address=127.0.0.1:" + placementPort,
                        "--inlay.actors.scheduler-address=127.0.0.1:" + schedulerPort))));
    }

    /** @param ready the line with which a host says that it has started */
    private void restartEverything(String name, String ready, Callable<Program> newHost) throws Exception {
        Program placement = placement();
        Program scheduler = scheduler();
        List<Program> hosts = List.of(newHost.call(), newHost.call());
        ActorApi gateway = new ActorApi(client, OrderServiceClient.freePort());
        sidecar("gateway", gateway.port()).awaitLine(SIDECAR_READY);
        hosts.forEach(host -> host.awaitLine(ready));
        scheduler.awaitLine("Registered as");
        await().atMost(Program.TIMEOUT)
                .ignoreExceptions()
                .until(() -> gateway.call("first", "read", "").isEmpty());
        LedgerLoad load = new LedgerLoad(gateway);
        load.start(threads);
        assertNoFailure("the start", load.awaitCallsInProgress());

        for (Program host : hosts) {
            newHost.call().awaitLine(ready);
            assertNoFailure("a new host", load.awaitCallsInProgress());
            terminate(host);
            assertNoFailure("the end of a host", load.awaitCallsInProgress());
        }
        terminate(placement);
        placement().awaitLine("has acquired leadership");
        assertNoFailure("the restart of placement", load.awaitCallsInProgress());
        terminate(scheduler);
        scheduler().awaitLine("Registered as");
        assertNoFailure("the restart of the scheduler", load.awaitCallsInProgress());

        assertNoFailure("the last calls", load.stop());
        load.assertEachEntryIsStoredOnce();
        System.out.println(name + ": " + load.summary());
    }

    private void assertNoFailure(String step, List<String> failures) {
        assertThat(failures)
                .as(() -> "failures after " + step + ". The programs:\n"
                        + programs.stream().map(Program::output).collect(Collectors.joining("\n\n")))
                .isEmpty();
    }

    private static void terminate(Program program) {
        program.send("TERM");
        // A JVM without a handler of its own exits with 128 and the signal.
        assertThat(program.awaitExit()).as(program::output).isIn(0, 143);
    }

    private Program start(Program.Builder builder) {
        Program program = builder.with("DAPR_HOST_IP", "127.0.0.1").start(home);
        started.add(program);
        programs.add(program);
        return program;
    }

    /** With the longest lease, which does not expire while other programs start. */
    private Program placement() {
        return service(
                BuildArtifacts.placement(), placementPort, "--keepalive-timeout=10s", "--disseminate-timeout=30s");
    }

    private Program scheduler() {
        return service(
                BuildArtifacts.scheduler(), schedulerPort, "--database-url=jdbc:sqlite:" + home.resolve("jobs.db"));
    }

    private Program service(Path program, int port, String... flags) {
        List<String> command = new ArrayList<>(List.of(
                program.toString(),
                "--listen-address=127.0.0.1",
                "--port=" + port,
                "--healthz-listen-address=127.0.0.1",
                "--healthz-port=0",
                "--enable-metrics=false"));
        command.addAll(List.of(flags));
        return start(Program.command(command));
    }

    private Program sidecar(String appId, int port, String... flags) {
        List<String> command = new ArrayList<>(List.of(
                BuildArtifacts.sidecar().toString(),
                "--app-id=" + appId,
                "--config=" + configuration,
                "--dapr-listen-addresses=127.0.0.1",
                "--dapr-http-port=" + port,
                "--dapr-grpc-port=0",
                "--dapr-graceful-shutdown-seconds=25",
                "--enable-metrics=false",
                "--placement-host-address=127.0.0.1:" + placementPort));
        command.addAll(List.of(flags));
        return start(Program.command(command));
    }

    /** Compiles the application against the libraries of a sample, and returns its class path. */
    private String compileApplication() throws IOException {
        Path folder = Files.createDirectories(home.resolve("application"));
        List<String> classPath = new ArrayList<>(
                List.of(Files.createDirectories(folder.resolve("classes")).toString()));
        try (FileSystem sample = FileSystems.newFileSystem(BuildArtifacts.orderService());
                Stream<Path> libraries = Files.list(sample.getPath("BOOT-INF/lib"))) {
            for (Path library : libraries.sorted().toList()) {
                classPath.add(
                        Files.copy(library, folder.resolve(library.getFileName().toString()))
                                .toString());
            }
        }
        Path source = BuildArtifacts.root().resolve("tests/smoke/src/test/resources/ledger/LedgerApplication.java");
        String joined = String.join(":", classPath);
        assertThat(ToolProvider.getSystemJavaCompiler()
                        .run(
                                null,
                                null,
                                null,
                                "-proc:none",
                                "-parameters",
                                "-cp",
                                joined,
                                "-d",
                                classPath.get(0),
                                source.toString()))
                .isZero();
        return joined;
    }
}
