package dev.inlay.spring.internal.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorState;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.apps.StoreApplication;
import dev.inlay.spring.internal.api.InlayApiAutoConfiguration;
import dev.inlay.spring.internal.method.InlayMethodAutoConfiguration;
import dev.inlay.spring.internal.runtime.InlayAutoConfiguration;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The failure analysis that is printed when the application fails to start. */
@Tag("slow")
class FailureAnalyzerTests {

    @TempDir
    Path folder;

    /** Runs the application in a separate process to verify the exit code. */
    @Test
    void anUnreachableRedisIsReportedAndTheExitCodeIsOne() throws Exception {
        int port = FreePorts.find();
        Path manifest = Files.writeString(folder.resolve("statestore.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: statestore
                spec:
                  type: state.redis
                  version: v1
                  initTimeout: 6s
                  metadata:
                  - name: redisHost
                    value: 127.0.0.1:%d
                  - name: redisPassword
                    value: open-sesame
                """.formatted(port));
        Path output = folder.resolve("output.txt");
        Process application = new ProcessBuilder(ChildProcess.javaCommand(
                        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-DHOME=" + folder),
                        StoreApplication.class,
                        "--spring.main.web-application-type=none",
                        "--inlay.resources-paths=" + manifest))
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(application.waitFor(120, TimeUnit.SECONDS)).isTrue();
        } finally {
            application.destroyForcibly();
        }

        assertThat(application.exitValue()).isEqualTo(1);
        String log = Files.readString(output, StandardCharsets.UTF_8);
        String nl = System.lineSeparator();
        assertThat(log.substring(log.indexOf("APPLICATION FAILED TO START")).replace(nl, "\n"))
                .isEqualToIgnoringNewLines("""
                        APPLICATION FAILED TO START
                        ***************************

                        Description:

                        Component: statestore (state.redis/v1)
                        Address:   127.0.0.1:%d
                        Cause:     redis store: error connecting to redis at 127.0.0.1:%d: connection refused

                        Action:

                        Check that the backing service is reachable, or correct the component in %s.
                        To wait longer for the service, increase initTimeout. To start without the component, set ignoreErrors to true.

                        """.formatted(port, port, manifest));
        assertThat(log).doesNotContain("open-sesame");
    }

    @Test
    void listsAllErrorsOfAllManifests() throws IOException {
        Path manifests = Files.writeString(folder.resolve("components.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: statestore
                spec:
                  type: state.redsi
                  version: v1
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata:
                  name: other
                spec:
                  type: state.redis
                  version: v1
                  metadata:
                  - name: redisDB
                    value: one
                """);

        FailureAnalysis analysis = analyze(new InvalidManifestFailureAnalyzer(), "inlay.resources-paths=" + manifests);

        assertThat(analysis.getDescription())
                .contains("components.yaml: spec.type: 'state.redsi' is not known (did you mean state.redis?)")
                .contains("components.yaml (document 2): spec.metadata[redisDB]")
                .contains("components.yaml (document 2): spec.metadata[redisHost]");
        assertThat(analysis.getAction()).isEqualTo("Correct the fields listed above.");
    }

    @Test
    void suggestsKnownPropertiesForUnknownOnes() {
        FailureAnalysis analysis = analyze(
                new InvalidManifestFailureAnalyzer(),
                "inlay.components.statestore.tpye=state.redis",
                "inlay.components.statestore.colour=red",
                "inlay.resource-path=components",
                "inlay.state.pth=x.db");

        assertThat(analysis.getDescription())
                .contains("inlay.components.statestore.tpye: is not known (did you mean type?)")
                .contains("inlay.components.statestore.colour: is not known (known there: ignore-errors, init-timeout,")
                .contains("inlay.resource-path: is not known (did you mean resources-paths?)")
                .contains("inlay.state.pth: is not known (did you mean path?)");
    }

    @Test
    void reportsTheSecretStoreThatFailedAndNotTheComponentThatUsesIt() throws IOException {
        Path manifests = Files.writeString(folder.resolve("components.yaml"), """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: statestore}
                spec:
                  type: state.redis
                  version: v1
                  metadata:
                  - {name: redisHost, secretKeyRef: {name: host, key: host}}
                auth: {secretStore: vault}
                ---
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: vault}
                spec:
                  type: secretstores.local.file
                  version: v1
                  initTimeout: 100ms
                  metadata:
                  - {name: secretsFile, value: nowhere/secrets.json}
                """);

        FailureAnalysis analysis = analyze(new ComponentInitFailureAnalyzer(), "inlay.resources-paths=" + manifests);

        assertThat(analysis.getDescription())
                .startsWith("Component: vault (secretstores.local.file/v1)")
                .contains("nowhere/secrets.json does not exist");
    }

    /** The timeout is shorter than the time for which a locked file is retried. */
    @Test
    @Timeout(25)
    void aPathThatIsNotWritableFailsWithoutRetries() throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "");

        FailureAnalysis analysis =
                analyze(new ComponentInitFailureAnalyzer(), "inlay.state.path=" + file.resolve("state.db"));

        assertThat(analysis.getDescription()).contains("its folder cannot be made", file.toString());
    }

    @Test
    void reportsTheFileOfAComponentAsItsAddress() {
        FailureAnalysis analysis = analyze(
                new ComponentInitFailureAnalyzer(),
                "inlay.components.secrets.type=secretstores.local.file",
                "inlay.components.secrets.init-timeout=100ms",
                "inlay.components.secrets.metadata.secretsFile=" + folder.resolve("none.json"));

        assertThat(analysis.getDescription().lines())
                .satisfiesExactly(
                        component -> assertThat(component).isEqualTo("Component: secrets (secretstores.local.file/v1)"),
                        address -> assertThat(address).isEqualTo("Address:   " + folder.resolve("none.json")),
                        cause -> assertThat(cause).startsWith("Cause:     ").contains("does not exist"));
        assertThat(analysis.getAction()).contains("inlay.components.secrets");
    }

    record Basket(ActorState<Integer> items) {}

    @Test
    void saysThatActorsAreNoBeans() {
        new ApplicationContextRunner().withBean("basket", Basket.class).run(context -> {
            FailureAnalysis analysis =
                    new ActorComponentFailureAnalyzer().analyze(Objects.requireNonNull(context.getStartupFailure()));
            assertThat(Objects.requireNonNull(analysis).getDescription())
                    .isEqualTo(
                            "The bean 'basket' needs ActorState, which only actors have. Inlay creates them, so they are not"
                                    + " beans.");
        });
    }

    static class Unnamed {

        @Topic(name = "")
        void placed() {}
    }

    @Test
    void namesAMethodThatCannotBeCalled() {
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayMethodAutoConfiguration.class))
                .withBean(Unnamed.class)
                .run(context -> {
                    FailureAnalysis analysis = new InvalidMethodFailureAnalyzer()
                            .analyze(Objects.requireNonNull(context.getStartupFailure()));
                    assertThat(Objects.requireNonNull(analysis).getDescription())
                            .isEqualTo(
                                    "the method Unnamed.placed with @Topic has an empty name (expected: the name of a"
                                            + " topic)");
                });
    }

    @Test
    void reportsAPortThatIsInUseAndThePropertiesToChangeIt() throws Exception {
        try (ServerSocket inUse = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            FailureAnalysis analysis = analyze(
                    new AddressUnavailableFailureAnalyzer(),
                    "inlay.api.enabled=true",
                    "inlay.api.metrics-port=0",
                    "inlay.api.grpc-port=0",
                    "inlay.api.http-port=" + inUse.getLocalPort());

            assertThat(analysis.getDescription())
                    .startsWith("Port:    the HTTP API\nAddress: 127.0.0.1:" + inUse.getLocalPort() + "\nCause:   ")
                    .endsWith("Address already in use");
            assertThat(analysis.getAction()).contains("inlay.api.http-port");
        }
    }

    private FailureAnalysis analyze(FailureAnalyzer analyzer, String... properties) {
        FailureAnalysis[] analysis = new FailureAnalysis[1];
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(InlayAutoConfiguration.class, InlayApiAutoConfiguration.class))
                .withPropertyValues("HOME=" + folder)
                .withPropertyValues("spring.application.name=wrong")
                .withPropertyValues(properties)
                .run(context -> analysis[0] = analyzer.analyze(Objects.requireNonNull(context.getStartupFailure())));
        return Objects.requireNonNull(analysis[0], "the analyzer does not support the failure");
    }
}
