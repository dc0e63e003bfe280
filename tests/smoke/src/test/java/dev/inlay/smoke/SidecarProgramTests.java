package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged sidecar, {@code target/bin/daprd}, started from the command line. */
class SidecarProgramTests {

    /** The time of the start and the idle memory grow with the classes, lambdas included. */
    private static final long CLASS_BUDGET = 3_720;

    /** Up to three parts of the package of a class in the JVM's log, unless it is the JDK's. */
    private static final Pattern LOADED_PACKAGE =
            Pattern.compile("] (?!(?:javax?|jdk|sun|com\\.sun)\\.)(\\w+(?:\\.[a-z]\\w*){0,2})\\.\\S+ source: ");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path home;

    private final int httpPort = OrderServiceClient.freePort();
    private final OrderServiceClient api = new OrderServiceClient(httpPort);

    private Program.Builder daprd(String... flags) {
        List<String> command = new ArrayList<>(List.of(BuildArtifacts.sidecar().toString()));
        command.addAll(List.of(flags));
        return Program.command(command).with("DAPR_HOST_IP", "127.0.0.1");
    }

    private Program.Builder sidecar() throws IOException {
        Path resources = Files.createDirectories(home.resolve("resources"));
        Files.writeString(resources.resolve("statestore.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: statestore
                spec:
                  type: state.in-memory
                  version: v1
                """);
        return daprd(
                "--app-id=program",
                "--dapr-listen-addresses=127.0.0.1",
                "--dapr-http-port=" + httpPort,
                "--dapr-grpc-port=0",
                "--enable-metrics=false",
                "--resources-path=" + resources);
    }

    @Test
    void storesStateAndStopsGracefully() throws IOException {
        try (Program program = sidecar().start(home)) {
            program.awaitLine("dapr initialized. Status: Running.");

            assertThat(api.get("/v1.0/healthz/outbound").statusCode()).isEqualTo(204);
            assertThat(api.post("/v1.0/state/statestore", "[{\"key\":\"a\",\"value\":1}]")
                            .statusCode())
                    .isEqualTo(204);
            assertThat(api.get("/v1.0/state/statestore/a").body()).isEqualTo("1");
            program.send("TERM");
            assertThat(program.awaitExit()).isZero();
        }
    }

    /** Classes are in the archive if the training run of the build used them. Loading them from the jar is slow. */
    @Test
    void loadsTheClassesForARequestFromTheClassArchive() throws IOException {
        Path loaded = home.resolve("loaded.txt");
        try (Program program = sidecar()
                .with("DAPRD_JAVA_OPTIONS", "-Xlog:class+load:file=" + loaded)
                .start(home)) {
            program.awaitLine("dapr initialized. Status: Running.");
            api.post("/v1.0/state/statestore", "[{\"key\":\"a\",\"value\":1}]");

            assertThat(Files.readAllLines(loaded))
                    .filteredOn(line -> line.contains("dev.inlay.internal.endpoint.StateItem "))
                    .singleElement()
                    .asString()
                    .contains("shared objects file");
            assertThat(program.output()).as("warnings of the JVM").doesNotContain("WARNING: ", "VM warning: ");
        }
    }

    @Test
    void opensNoModuleThatNoManifestNamesAndKeepsItsBudgetOfClasses() throws IOException {
        Path loaded = home.resolve("loaded.txt");
        try (Program program = sidecar()
                .with("DAPRD_JAVA_OPTIONS", "-Xlog:class+load:file=" + loaded)
                .start(home)) {
            program.awaitLine("dapr initialized. Status: Running.");

            assertThat(Files.readString(loaded)).contains(".ModuleSource ").doesNotContain(".ModuleFolder ");
            Map<String, Long> packages = classesByPackage(loaded);
            assertThat(packages.values().stream().mapToLong(Long::longValue).sum())
                    .as("""
                            Classes that an idle sidecar loads, without the JDK's. Load the new ones on first use, or, if every \
                            start needs them, set CLASS_BUDGET in SidecarProgramTests to 3 %% above the count. By package: %s
                            """, packages)
                    .isLessThanOrEqualTo(CLASS_BUDGET);
        }
    }

    private static Map<String, Long> classesByPackage(Path log) throws IOException {
        return LOADED_PACKAGE
                .matcher(Files.readString(log))
                .results()
                .collect(Collectors.groupingBy(match -> match.group(1), TreeMap::new, Collectors.counting()));
    }

    @Test
    void rejectsUnknownFlags() {
        try (Program program = daprd("--nonsense").start(home)) {
            assertThat(program.awaitExit()).isEqualTo(2);
            assertThat(program.output()).endsWith("unknown flag: --nonsense");
        }
    }
}
