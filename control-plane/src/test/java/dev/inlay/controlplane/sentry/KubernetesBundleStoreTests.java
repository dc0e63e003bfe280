package dev.inlay.controlplane.sentry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(crud = true, https = false)
@Tag("slow")
class KubernetesBundleStoreTests {

    private static final String NAMESPACE = "dapr-system";
    private static final Map<Part, String> KEYS = Map.of(
            Part.ANCHORS, "ca.crt",
            Part.ISSUER, "issuer.crt",
            Part.ISSUER_KEY, "issuer.key",
            Part.ROTATION, "rotation.json");

    private @Nullable KubernetesClient client;

    private KubernetesClient client() {
        return Objects.requireNonNull(client, "set before each test");
    }

    private KubernetesBundleStore store() {
        return new KubernetesBundleStore(client(), NAMESPACE, KEYS, TimeSource.system());
    }

    @BeforeEach
    void installChart() {
        client().resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(KubernetesBundleStore.NAME)
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .addToData("others", "bm90IG91cnM=")
                        .build())
                .create();
        client().resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withName(KubernetesBundleStore.NAME)
                        .withNamespace(NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
    }

    private static StoredBundle bundle() {
        return StoredBundle.empty()
                .with(Part.ANCHORS, "the roots")
                .with(Part.ISSUER, "the issuer")
                .with(Part.ISSUER_KEY, "the key");
    }

    private void publish(String roots) {
        client().configMaps()
                .inNamespace(NAMESPACE)
                .withName(KubernetesBundleStore.NAME)
                .edit(map ->
                        new ConfigMapBuilder(map).addToData("ca.crt", roots).build());
    }

    private Map<String, String> published() {
        return client().configMaps()
                .inNamespace(NAMESPACE)
                .withName(KubernetesBundleStore.NAME)
                .get()
                .getData();
    }

    @Test
    void theSecretContainsAllPartsAndTheConfigMapOnlyTheRoots() {
        KubernetesBundleStore store = store();
        assertThat(store.read()).isEqualTo(StoredBundle.empty());

        assertThat(store.write(bundle())).isTrue();
        store.publish(bundle());

        assertThat(store().read()).isEqualTo(bundle());
        assertThat(published()).isEqualTo(Map.of("ca.crt", "the roots"));
        assertThat(client().secrets()
                        .inNamespace(NAMESPACE)
                        .withName(KubernetesBundleStore.NAME)
                        .get()
                        .getData())
                .containsEntry("others", "bm90IG91cnM=")
                .containsEntry(
                        "issuer.key", Base64.getEncoder().encodeToString("the key".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void aChangeOfTheConfigMapDoesNotChangeTheStoredBundle() {
        KubernetesBundleStore store = store();
        store.read();
        store.write(bundle());
        publish("other roots");

        assertThat(store().read()).isEqualTo(bundle());
    }

    @Test
    void aWriteAfterAChangeByAnotherProcessIsRejected() {
        KubernetesBundleStore one = store();
        KubernetesBundleStore other = store();
        one.read();
        other.read();

        assertThat(other.write(bundle())).isTrue();

        assertThat(one.write(bundle().with(Part.ANCHORS, "other roots"))).isFalse();
        assertThat(one.read()).isEqualTo(bundle());
    }

    @Test
    void aMissingSecretIsReportedAndNotCreated() {
        client().secrets()
                .inNamespace(NAMESPACE)
                .withName(KubernetesBundleStore.NAME)
                .delete();

        assertThatThrownBy(() -> store().read())
                .isInstanceOf(RoleStartException.class)
                .hasMessage(
                        "the secret dapr-system/dapr-trust-bundle does not exist (expected: an empty secret before the"
                                + " first start, as the chart creates it)");
    }

    @Test
    void eventsAreRecordedForTheSecret() {
        store().recordEvent("RootRotationSigning", "the new root signs");

        assertThat(client().v1().events().inNamespace(NAMESPACE).list().getItems())
                .singleElement()
                .satisfies(event -> {
                    assertThat(event.getReason()).isEqualTo("RootRotationSigning");
                    assertThat(event.getInvolvedObject().getName()).isEqualTo("dapr-trust-bundle");
                });
    }
}
