package dev.inlay.architecture;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.inlay.RuntimeOptions;
import dev.inlay.internal.boot.RuntimeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Manifests of the kinds that applications for Dapr have are accepted by a runtime with all modules. Nothing is started. */
class DaprProjectTests {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(
            strings = {
                // The short name of a type.
                "spec: {type: bindings.mqtt, version: v1, metadata: [{name: url, value: 'mqtt://localhost:1883'},"
                        + " {name: topic, value: gate/in}, {name: consumerID, value: '{uuid}'}]}",
                "spec: {type: bindings.postgres, version: v1, metadata: [{name: url, value: 'host=localhost user=a dbname=b'}]}",
                // Numbers and truth values without quotes, and a secret whose store is not named.
                "spec: {type: bindings.smtp, version: v1, metadata: [{name: host, value: localhost}, {name: port, value: 25},"
                        + " {name: skipTLSVerify, value: true}, {name: password, secretKeyRef: {name: mail}}]}",
                // Fields that Dapr's documentation has or had, and that Dapr ignores.
                "spec: {type: pubsub.rabbitmq, version: v1, metadata: [{name: host, value: 'amqp://localhost'},"
                        + " {name: reconnectWait, value: 0}, {name: deleteWhenUnused, value: false}]}",
                "spec: {type: state.redis, version: v1, metadata: [{name: redisHost, value: 'localhost:6379'},"
                        + " {name: redisPassword, secretKeyRef: {name: redis}}]}\nauth: {secretStore: kubernetes}",
                // A cloud service that only another application uses.
                "spec: {type: state.azure.cosmosdb, version: v1}\nscopes: [other]"
            })
    void theManifestIsAccepted(String manifest) throws IOException {
        Files.writeString(
                folder.resolve("component.YAML"),
                "apiVersion: dapr.io/v1alpha1\nkind: Component\nmetadata: {name: a, namespace: shop}\n" + manifest);

        assertThatCode(new RuntimeBuilder(RuntimeOptions.of("app").withResourcesPaths(List.of(folder)))::validate)
                .doesNotThrowAnyException();
    }
}
