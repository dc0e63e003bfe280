package dev.inlay.dashboard.internal.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ResourceLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MaskedManifestTests {

    @TempDir
    Path folder;

    private String shown(String manifest) throws IOException {
        Path file = Files.writeString(folder.resolve("manifest.yaml"), "apiVersion: dapr.io/v1alpha1\n" + manifest);
        return MaskedManifest.yaml(new ResourceLoader(new AppIdentity("app", ""))
                .load(List.of(file))
                .get(0));
    }

    private String shownItem(String item) throws IOException {
        return shown("""
                kind: Component
                metadata: {name: store}
                spec: {type: state.x, version: v1, metadata: [%s]}
                """.formatted(item));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: redisPassword, value: hunter2}",
                "{name: REDIS_PASS, value: hunter2}",
                "{name: pin-token, value: 1234}",
                "{name: accountKey, value: [hunter2]}",
                "{name: connectionString, value: hunter2}",
                "{name: jwks, value: hunter2}",
                "{name: url, value: 'tcp://hunter2@broker:1883'}",
                "{name: host, value: 'amqp://user:hunter2@broker'}",
                "{name: host, value: 'user:hun/ter2@tcp(db)/orders'}",
                "{name: host, value: 'Server=db;Password = hunter2'}",
                "{name: extra, value: '{\"password\": \"hunter2\"}'}",
                "{name: extra, value: 4f1d9a0bc2e84f1d9a0bc2e8}",
                "{name: host, value: hunter2, secretKeyRef: {name: redis, key: password}}",
            })
    void whatCouldBeASecretIsLeftOut(String item) throws IOException {
        assertThat(shownItem(item))
                .contains(MaskedManifest.MASK)
                .doesNotContain("hunter2")
                .doesNotContain("ter2")
                .doesNotContain("1234")
                .doesNotContain("4f1d9a");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{name: redisHost, value: 'localhost:6379'}",
                "{name: ttlInSeconds, value: 60}",
                "{name: keyPrefix, value: none}",
                "{name: actorStateStore, value: 'true'}",
                "{name: connectionString, value: /home/me/.inlay/state/orders.db}",
                "{name: redisPassword, secretKeyRef: {name: redis, key: redis-password}}"
            })
    void whatIsNotIsShown(String item) throws IOException {
        assertThat(shownItem(item)).doesNotContain(MaskedManifest.MASK);
    }

    @Test
    void aReferenceToASecretIsShownAsItIs() throws IOException {
        assertThat(shownItem("{name: redisPassword, secretKeyRef: {name: redis, key: redis-password}}"))
                .contains("name: redis\n")
                .contains("key: redis-password");
    }

    @Test
    void secretsInOtherKindsAreLeftOutToo() throws IOException {
        String shown = shown("""
                kind: Configuration
                metadata: {name: config, annotations: {copy: hunter2}}
                spec:
                  secrets: {scopes: [{storeName: vault, allowedSecrets: [database]}]}
                  tracing: {otel: {endpointAddress: "collector:4317", headers: ["x-team=hunter2"]}}
                """);

        assertThat(shown).contains("vault", "database", "collector:4317").doesNotContain("hunter2");
    }
}
