package dev.inlay.sidecar.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.process.internal.log.LogSettings;
import dev.inlay.sidecar.validation.ManifestValidation.Reply;
import dev.inlay.sidecar.validation.ManifestValidation.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManifestValidationTests {

    @TempDir
    private Path folder;

    @AfterEach
    void restoreLog() {
        LogOutput.ofProcess().configure(LogSettings.initial());
        LogOutput.ofProcess().redirectTo(System.out);
    }

    @Test
    void nothingIsConnectedOrCreated() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            component("cache", "state.redis", "{name: redisHost, value: '127.0.0.1:" + server.getLocalPort() + "'}");
            component("file", "state.sqlite", "{name: connectionString, value: '" + folder.resolve("a.db") + "'}");

            assertThat(validate(false)).isEqualTo(new Reply(List.of(), List.of()));

            server.setSoTimeout(1);
            assertThatExceptionOfType(SocketTimeoutException.class).isThrownBy(server::accept);
            assertThat(folder.resolve("a.db")).doesNotExist();
        }
    }

    @Test
    void theFaultsOfComponentsAndOfTheConfigurationAreErrors() throws IOException {
        component("store", "state.azure.cosmosdb", "");
        Files.writeString(
                folder.resolve("z.yaml"),
                "{apiVersion: dapr.io/v1alpha1, kind: Configuration, metadata: {name: c}, spec: {metrics: {enabled: perhaps}}}");

        assertThat(validate(false).errors())
                .satisfiesExactly(
                        error -> assertThat(error).contains("is a type of Dapr that Inlay does not have"),
                        error -> assertThat(error).contains("spec.metrics.enabled"));
    }

    @Test
    void theDefaultSecretStoreExistsOnlyInACluster() throws IOException {
        component("cache", "state.redis", "{name: redisHost, secretKeyRef: {name: redis}}");

        assertThat(validate(true)).isEqualTo(new Reply(List.of(), List.of()));
        assertThat(validate(false).errors()).isEmpty();
        assertThat(validate(false).warnings()).singleElement().asString().contains("without its secret store");
    }

    @Test
    void aRequiredValueFromTheEnvironmentIsOnlyAWarning() throws IOException {
        component("cache", "state.redis", "{name: redisHost, envRef: REDIS}, {name: consumerID, value: '{podName}'}");

        assertThat(validate(false).errors()).isEmpty();
        assertThat(validate(false).warnings()).anyMatch(line -> line.endsWith("needs its environment variable"));
    }

    private Reply validate(boolean kubernetes) {
        return ManifestValidation.validate(new Request("app", "", List.of(folder.toString()), List.of(), kubernetes));
    }

    private void component(String name, String type, String metadata) throws IOException {
        Files.writeString(
                folder.resolve(name + ".yaml"),
                "{apiVersion: dapr.io/v1alpha1, kind: Component, metadata: {name: " + name + "}, spec: {type: " + type
                        + ", version: v1, metadata: [" + metadata + "]}}");
    }
}
