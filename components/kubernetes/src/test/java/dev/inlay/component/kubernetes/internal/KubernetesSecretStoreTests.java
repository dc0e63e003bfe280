package dev.inlay.component.kubernetes.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Secrets are those that the API server shows to the pod's service account. */
class KubernetesSecretStoreTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final Map<String, Map<String, String>> SECRETS =
            Map.of("redis", Map.of("password", "s3cret"), "empty", Map.of());

    @TempDir
    private Path account;

    private @Nullable FakeApiServer server;

    @BeforeEach
    void start() throws IOException {
        FakeApiServer started = new FakeApiServer(account);
        started.setSecrets("shop", SECRETS);
        server = started;
    }

    @AfterEach
    void stop() {
        server().close();
    }

    private FakeApiServer server() {
        return Objects.requireNonNull(server);
    }

    private KubernetesSecretStore store(String namespace) {
        KubernetesSecretStore made = server().store(namespace);
        made.init().block(LIMIT);
        return made;
    }

    @Test
    void theNamespaceOfTheRequestWins() {
        store("shop").get("redis", Map.of("namespace", "other")).block(LIMIT);

        assertThat(server().requests).containsExactly("/api/v1/namespaces/other/secrets/redis");
    }

    @Test
    void aSecretWithoutDataHasNoEntries() {
        assertThat(store("shop").getAll(Map.of()).block(LIMIT)).isEqualTo(SECRETS);
    }

    @Test
    void aForbiddenSecretFailsWithTheMessageOfTheApiServer() {
        assertThatThrownBy(() -> store("shop").get("forbidden", Map.of()).block(LIMIT))
                .hasMessageContaining("secrets \"forbidden\" is forbidden")
                .hasMessageContaining("403");
    }

    @Test
    void aTokenThatKubernetesHasReplacedIsReadAgain() throws IOException {
        KubernetesSecretStore made = store("shop");
        made.get("redis", Map.of()).block(LIMIT);

        server().replaceToken();

        assertThat(made.get("redis", Map.of()).block(LIMIT)).isEqualTo(Map.of("password", "s3cret"));
    }

    @Test
    void aNameCannotLeadToAnotherPath() {
        assertThatThrownBy(() -> store("shop").get("../configmaps/x", Map.of()).block(LIMIT))
                .hasMessageContaining("'../configmaps/x' is no name of Kubernetes");
        assertThatThrownBy(() ->
                        store("shop").get("redis", Map.of("namespace", "a/b")).block(LIMIT))
                .hasMessageContaining("namespace 'a/b'");
        assertThat(server().requests).isEmpty();
    }

    @Test
    void aRequestWithoutAnyNamespaceIsRejected() {
        assertThatThrownBy(() -> store("").get("redis", Map.of()).block(LIMIT))
                .hasMessageContaining("namespace is missing on metadata and NAMESPACE env variable");
    }

    @Test
    void anApiServerWithACertificateOfAnotherAuthorityGetsNoToken() throws IOException {
        TestAuthority other = TestAuthority.create(
                "cluster.local", KeyAlgorithm.ECDSA, TimeSource.system().now());
        Files.writeString(account.resolve("ca.crt"), other.anchorsPem());

        assertThatThrownBy(() -> store("shop").get("redis", Map.of()).block(LIMIT))
                .hasMessageContaining("cannot be reached");
        assertThat(server().requests).isEmpty();
    }

    @Test
    void outsideOfAClusterInitFailsWithTheCure() {
        KubernetesSecretStore outside = new KubernetesSecretStore(
                () -> PodCredentials.of(name -> null, account),
                access -> new KubernetesApiServer(access, JsonCodec.standard(), TimeSource.system()),
                "shop");

        assertThatThrownBy(() -> outside.init().block(LIMIT))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("KUBERNETES_SERVICE_HOST")
                .hasMessageContaining("--disable-builtin-k8s-secret-store");
    }

    @Test
    void aMissingTokenFileIsNamed() throws IOException {
        Files.delete(account.resolve("token"));

        assertThatThrownBy(() -> store("shop"))
                .hasMessageContaining(account.resolve("token").toString());
    }
}
