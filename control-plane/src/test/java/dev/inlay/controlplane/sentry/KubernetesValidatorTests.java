package dev.inlay.controlplane.sentry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.inlay.controlplane.sentry.RequestValidator.RejectedException;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EnableKubernetesMockClient(https = false)
@Tag("slow")
class KubernetesValidatorTests {

    private static final SpiffeId SENTRY = new SpiffeId("cluster.local", "dapr-system", "dapr-sentry");
    private static final String TOKEN = "{\"kubernetes.io\":{\"pod\":{\"name\":\"pod-1\"}}}";

    private @Nullable KubernetesMockServer server;
    private @Nullable KubernetesClient client;

    private KubernetesMockServer server() {
        return Objects.requireNonNull(server, "set before each test");
    }

    /** Lets the mock API server accept the token for this service account, and return its pod. */
    private void givenPod(String namespace, String account, Map<String, String> annotations) {
        server().expect()
                .post()
                .withPath("/apis/authentication.k8s.io/v1/tokenreviews")
                .andReturn(
                        201,
                        new TokenReviewBuilder()
                                .withNewStatus()
                                .withAuthenticated(true)
                                .withNewUser()
                                .withUsername("system:serviceaccount:" + namespace + ":" + account)
                                .endUser()
                                .endStatus()
                                .build())
                .once();
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("pod-1")
                .withNamespace(namespace)
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName("shop-account")
                .endSpec()
                .build();
        server().expect()
                .get()
                .withPath("/api/v1/namespaces/" + namespace + "/pods/pod-1")
                .andReturn(200, pod)
                .once();
    }

    private String validate(String id, String namespace) throws RejectedException {
        return new KubernetesValidator(Objects.requireNonNull(client), SENTRY)
                .validate(SignCertificateRequest.newBuilder()
                        .setId(id)
                        .setNamespace(namespace)
                        .setToken(TOKEN)
                        .setTrustDomain("ignored")
                        .setCertificateSigningRequest(ByteString.copyFromUtf8("any"))
                        .build());
    }

    @Test
    void theAppIdIsVerifiedWithThePod() throws Exception {
        givenPod("default", "shop-account", Map.of("dapr.io/app-id", "shop"));

        assertThat(validate("shop", "default")).isEqualTo("public");
        assertThat(server().takeRequest().getBody().readUtf8())
                .contains("dapr.io/sentry", "spiffe://cluster.local/ns/dapr-system/dapr-sentry");
    }

    @Test
    void withoutAnAppIdAnnotationTheNameOfThePodIsTheAppId() throws Exception {
        givenPod("default", "shop-account", Map.of());

        assertThat(validate("pod-1", "default")).isEqualTo("public");
    }

    @Test
    void aServiceOfTheControlPlaneGetsTheTrustDomainOfTheControlPlane() throws Exception {
        givenPod("dapr-system", "shop-account", Map.of("dapr.io/control-plane", "operator"));

        assertThat(validate("dapr-operator", "dapr-system")).isEqualTo("cluster.local");
    }

    @Test
    void aServiceOfTheControlPlaneIsRejectedInAnotherNamespace() {
        givenPod("default", "shop-account", Map.of("dapr.io/control-plane", "operator"));

        assertThatThrownBy(() -> validate("dapr-operator", "default"))
                .isInstanceOf(RejectedException.class)
                .hasMessageContaining("which is not the control plane namespace 'dapr-system'");
    }

    @Test
    void theTrustDomainComesFromTheConfigurationOfThePod() throws Exception {
        givenPod("default", "shop-account", Map.of("dapr.io/app-id", "shop", "dapr.io/config", "appconfig"));
        server().expect()
                .get()
                .withPath("/apis/dapr.io/v1alpha1/namespaces/default/configurations/appconfig")
                .andReturn(
                        200,
                        "{\"apiVersion\":\"dapr.io/v1alpha1\",\"kind\":\"Configuration\",\"spec\":{\"accessControl\":"
                                + "{\"trustDomain\":\"company.example\"}}}")
                .once();

        assertThat(validate("shop", "default")).isEqualTo("company.example");
    }

    @Test
    void aRequestThatDoesNotMatchThePodIsRejected() {
        givenPod("default", "shop-account", Map.of("dapr.io/app-id", "shop"));
        assertThatThrownBy(() -> validate("stock", "default"))
                .hasMessage("app-id mismatch. expected: shop, received: stock");

        givenPod("default", "shop-account", Map.of("dapr.io/app-id", "shop"));
        assertThatThrownBy(() -> validate("shop", "other")).hasMessage("namespace mismatch; received namespace: other");

        givenPod("default", "another-account", Map.of("dapr.io/app-id", "shop"));
        assertThatThrownBy(() -> validate("shop", "default")).hasMessage("pod service account mismatch");
    }

    @Test
    void aTokenThatKubernetesRejectsIsRejected() {
        server().expect()
                .post()
                .withPath("/apis/authentication.k8s.io/v1/tokenreviews")
                .andReturn(
                        201,
                        new TokenReviewBuilder()
                                .withNewStatus()
                                .withError("expired")
                                .endStatus()
                                .build())
                .once();

        assertThatThrownBy(() -> validate("shop", "default"))
                .isInstanceOf(RejectedException.class)
                .hasMessage("invalid token: expired");
    }

    @Test
    void anUnreachableApiServerIsATransientFailure() {
        Config unreachableConfig = new ConfigBuilder(
                        Objects.requireNonNull(client).getConfiguration())
                .withMasterUrl("http://127.0.0.1:1")
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient unreachableClient =
                new KubernetesClientBuilder().withConfig(unreachableConfig).build()) {
            assertThatThrownBy(() -> new KubernetesValidator(unreachableClient, SENTRY)
                            .validate(SignCertificateRequest.newBuilder()
                                    .setId("shop")
                                    .setNamespace("default")
                                    .setToken(TOKEN)
                                    .setCertificateSigningRequest(ByteString.copyFromUtf8("any"))
                                    .build()))
                    .isInstanceOfSatisfying(
                            RejectedException.class,
                            rejected -> assertThat(rejected.isTransient()).isTrue());
        }
    }
}
