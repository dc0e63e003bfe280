package dev.inlay.controlplane.sentry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.sentry.StoredBundle.Part;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The root certificate is kept, whatever happens to the Secret and the ConfigMap that store it. */
@EnableKubernetesMockClient(crud = true, https = false)
@Tag("slow")
class CertificateAuthorityTests {

    private static final String NAMESPACE = "dapr-system";
    private static final SpiffeId SENTRY = new SpiffeId("cluster.local", NAMESPACE, "dapr-sentry");
    private static final Map<Part, String> KEYS = Map.of(
            Part.ANCHORS, "ca.crt",
            Part.ISSUER, "issuer.crt",
            Part.ISSUER_KEY, "issuer.key",
            Part.NEXT_ISSUER, "next-issuer.crt",
            Part.NEXT_ISSUER_KEY, "next-issuer.key",
            Part.ROTATION, "rotation.json");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private @Nullable KubernetesClient client;

    private KubernetesClient client() {
        return Objects.requireNonNull(client, "set before each test");
    }

    private CertificateAuthority certificateAuthority(KubernetesClient client) {
        return certificateAuthority(new KubernetesBundleStore(client, NAMESPACE, KEYS, time));
    }

    private CertificateAuthority certificateAuthority(BundleStore store) {
        return new CertificateAuthority(
                store,
                new RootRotation(
                        "cluster.local",
                        SENTRY,
                        RootRotation.Times.of(Duration.ofDays(365), Duration.ofHours(24), Duration.ofMinutes(15))),
                null,
                new ProgramMetrics(),
                time);
    }

    private CertificateAuthority startedAuthority() {
        CertificateAuthority certificateAuthority = certificateAuthority(client());
        certificateAuthority.open();
        return certificateAuthority;
    }

    @BeforeEach
    void installChart() {
        clock.advanceTimeBy(Duration.ofDays(20_000));
        client().resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(KubernetesBundleStore.NAME)
                        .withNamespace(NAMESPACE)
                        .addToAnnotations("meta.helm.sh/release-name", "dapr")
                        .endMetadata()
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

    @AfterEach
    void tearDown() {
        clock.dispose();
    }

    private ConfigMap configMap() {
        return client().configMaps()
                .inNamespace(NAMESPACE)
                .withName(KubernetesBundleStore.NAME)
                .get();
    }

    private Secret secret() {
        return client().secrets()
                .inNamespace(NAMESPACE)
                .withName(KubernetesBundleStore.NAME)
                .get();
    }

    private List<X509Certificate> published() {
        return Pem.certificates(configMap().getData().getOrDefault("ca.crt", ""));
    }

    private void replaceConfigMap(@Nullable Map<String, String> data) {
        client().configMaps()
                .inNamespace(NAMESPACE)
                .withName(KubernetesBundleStore.NAME)
                .edit(map -> new ConfigMapBuilder(map).withData(data).build());
    }

    private void replaceSecret(Map<String, String> data) {
        client().secrets()
                .inNamespace(NAMESPACE)
                .withName(KubernetesBundleStore.NAME)
                .edit(secret -> new SecretBuilder(secret).withData(data).build());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "nonsense", "-----BEGIN CERTIFICATE-----\nMIIB"})
    void theRootIsKeptAndPublishedAgainWhateverTheConfigMapContains(String text) {
        CertificateAuthority running = startedAuthority();
        List<X509Certificate> roots = running.certificates();
        replaceConfigMap(Map.of("ca.crt", text));

        running.reload();

        assertThat(running.certificates()).isEqualTo(roots);
        assertThat(published()).isEqualTo(roots);
        replaceConfigMap(Map.of("ca.crt", text));
        assertThat(startedAuthority().certificates()).as("after a restart").isEqualTo(roots);
        assertThat(published()).isEqualTo(roots);
    }

    @Test
    void aDeletedOrEmptiedConfigMapIsCreatedAgainInTheSameHelmRelease() {
        CertificateAuthority running = startedAuthority();
        List<X509Certificate> roots = running.certificates();
        client().resource(configMap()).delete();

        running.reload();

        assertThat(published()).isEqualTo(roots);
        assertThat(configMap().getMetadata().getAnnotations()).containsEntry("meta.helm.sh/release-name", "dapr");
        replaceConfigMap(null);
        running.reload();
        assertThat(published()).isEqualTo(roots);
    }

    @Test
    void rootsWithAnotherFormattingAreNotPublishedAgain() {
        CertificateAuthority running = startedAuthority();
        String indented = "# ours\r\n" + running.pem().strip().replace("\n", "\r\n");
        replaceConfigMap(Map.of("ca.crt", indented));

        running.reload();

        assertThat(configMap().getData()).containsEntry("ca.crt", indented);
    }

    @Test
    void aSecretThatIsEmptiedOrDeletedWhileSentryRunsIsRestored() {
        CertificateAuthority running = startedAuthority();
        List<X509Certificate> roots = running.certificates();
        replaceSecret(Map.of());

        running.reload();

        assertThat(startedAuthority().certificates()).isEqualTo(roots);
        client().resource(secret()).delete();
        running.reload();
        assertThat(startedAuthority().certificates()).isEqualTo(roots);
        assertThat(secret().getMetadata().getAnnotations()).containsEntry("meta.helm.sh/release-name", "dapr");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ca.crt", "issuer.crt", "issuer.key"})
    void anIncompleteSecretIsNotReplaced(String key) {
        CertificateAuthority running = startedAuthority();
        List<X509Certificate> roots = running.certificates();
        Map<String, String> half = new HashMap<>(secret().getData());
        half.remove(key);
        replaceSecret(half);

        running.reload();
        clock.advanceTimeBy(Duration.ofDays(300));
        running.rotate();

        assertThat(running.certificates()).isEqualTo(roots);
        assertThat(secret().getData()).isEqualTo(half);
        assertThatThrownBy(this::startedAuthority)
                .isInstanceOf(RoleStartException.class)
                .hasMessageStartingWith("the credentials in the secret and configmap dapr-system/dapr-trust-bundle are"
                        + " incomplete: " + key + " is missing (expected: ");
    }

    @Test
    void anExpiredRootIsReportedAndNotReplaced() {
        startedAuthority();
        Map<String, String> before = secret().getData();
        clock.advanceTimeBy(Duration.ofDays(400));

        assertThatThrownBy(this::startedAuthority)
                .isInstanceOf(RoleStartException.class)
                .hasMessageContaining("failed to verify CA bundle: issuer chain cannot be verified")
                .hasMessageContaining("expired");
        assertThat(secret().getData()).isEqualTo(before);
    }

    @Test
    void anUnreadableSecretIsNotTreatedAsEmpty() {
        CertificateAuthority running = startedAuthority();
        List<X509Certificate> roots = running.certificates();
        Config unreachableConfig = new ConfigBuilder(client().getConfiguration())
                .withMasterUrl("http://127.0.0.1:1")
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient unreachableClient =
                new KubernetesClientBuilder().withConfig(unreachableConfig).build()) {
            assertThatThrownBy(() -> certificateAuthority(unreachableClient).open())
                    .isInstanceOf(RoleStartException.class)
                    .hasMessageStartingWith("failed to get trust bundle secret dapr-system/dapr-trust-bundle: ");
        }
        assertThat(startedAuthority().certificates()).isEqualTo(roots);
    }

    @Test
    void ofTwoSentriesThatStartTogetherOneCreatesTheRootAndTheOtherUsesIt() {
        KubernetesBundleStore store = new KubernetesBundleStore(client(), NAMESPACE, KEYS, time);
        CertificateAuthority[] first = new CertificateAuthority[1];
        CertificateAuthority second = certificateAuthority(new Delegate(store) {
            @Override
            public boolean write(StoredBundle bundle) {
                if (first[0] == null) {
                    first[0] = startedAuthority();
                }
                return super.write(bundle);
            }
        });

        second.open();

        assertThat(second.credentials()).isEqualTo(first[0].credentials());
        assertThat(published()).isEqualTo(second.certificates());
    }

    /** Delegates to another store. */
    private static class Delegate implements BundleStore {

        private final BundleStore store;

        Delegate(BundleStore store) {
            this.store = store;
        }

        @Override
        public StoredBundle read() {
            return store.read();
        }

        @Override
        public boolean write(StoredBundle bundle) {
            return store.write(bundle);
        }

        @Override
        public void publish(StoredBundle bundle) {
            store.publish(bundle);
        }

        @Override
        public String location() {
            return store.location();
        }

        @Override
        public String nameOf(Part part) {
            return store.nameOf(part);
        }

        @Override
        public void recordEvent(String reason, String message) {
            store.recordEvent(reason, message);
        }
    }

    @Test
    void aRotationContinuesAfterAKillBeforeTheRootsArePublished() {
        List<X509Certificate> first = startedAuthority().certificates();
        for (Duration until :
                List.of(Duration.ofDays(250), Duration.ofHours(25), Duration.ofHours(25), Duration.ofDays(115))) {
            clock.advanceTimeBy(until);
            Map<String, String> shownBefore = configMap().getData();
            Map<String, String> keptBefore = secret().getData();
            CertificateAuthority killed = startedAuthority();
            killed.rotate();
            assertThat(secret().getData()).as("after %s", until).isNotEqualTo(keptBefore);
            replaceConfigMap(shownBefore);

            CertificateAuthority next = startedAuthority();

            assertThat(next.credentials()).isEqualTo(killed.credentials());
            assertThat(published()).isEqualTo(next.certificates());
        }
        assertThat(published()).hasSize(1).doesNotContainAnyElementsOf(first);
    }
}
