package dev.inlay.e2e;

import static dev.inlay.e2e.Cluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Applications with Dapr's sidecar, with the Inlay sidecar and with the embedded runtime call each other, and identify
 * each other by the certificates of sentry.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MixedClusterTests {

    private static final String NAMESPACE = "mixed";
    private static final String WITH_DAPRD = "with-daprd";
    private static final List<String> WITH_SIDECAR = List.of(WITH_DAPRD, "with-sidecar");
    private static final List<String> WITH_INLAY = List.of("with-sidecar", "denied", "embedded");

    private static Cluster cluster;

    @BeforeAll
    static void startApplications() {
        cluster = ControlPlane.connectToEmptyCluster();
        assertThat(ControlPlane.install()).satisfies(ControlPlane::hasSucceeded);
        TestApplications.createNamespaceWithStore(cluster, NAMESPACE);
        cluster.apply(NAMESPACE, Cluster.manifest("mixed.yaml", Map.of()));
        applyWithSidecar("with-sidecar", "dapr.io/config: restricted");
        applyWithSidecar("denied", "");
        cluster.apply(NAMESPACE, TestApplications.manifest("embedded.yaml", Map.of()));
    }

    @AfterAll
    static void cleanUp() {
        if (cluster != null) {
            cluster.removeFromCluster(Cluster.manifest("dapr-permissions.yaml", Map.of()));
            ControlPlane.uninstall(cluster, NAMESPACE);
            cluster.close();
        }
    }

    @Test
    @Order(1)
    @DisplayName("M1 pods with a sidecar are 2/2, the embedded one is 1/1")
    void podsBecomeReady() {
        List.of("with-sidecar", "denied").forEach(app -> cluster.awaitReady(NAMESPACE, "app", app, 1, "2/2"));
        cluster.awaitReady(NAMESPACE, "app", "embedded", 1, "1/1");
    }

    @Test
    @Order(2)
    @DisplayName("M2 all applications call each other")
    void applicationsCallEachOther() {
        verifyCallsBetween(WITH_INLAY);
    }

    @Test
    @Order(3)
    @DisplayName("M3 access control identifies callers by their certificates")
    void accessControl() {
        assertThat(getOrder("denied")).isEqualTo(403);
        assertThat(getOrder("embedded")).isNotEqualTo(403);
    }

    @Test
    @Order(4)
    @DisplayName("M4 connections without a client certificate are rejected")
    void connectionsWithoutACertificate() {
        for (String app : WITH_INLAY) {
            assertThat(TlsProbe.requiresClientCertificate(pod(app).getStatus().getPodIP(), 50002))
                    .as(app)
                    .isTrue();
        }
    }

    @Test
    @Order(5)
    @DisplayName("M5 an application with Dapr's sidecar calls the others, is called by them, and has a certificate")
    void daprsSidecar() {
        Pod pod = startWithDaprd();

        verifyCallsBetween(List.of(WITH_DAPRD, "with-sidecar", "embedded"));
        assertThat(getOrder(WITH_DAPRD)).isEqualTo(403);
        assertThat(TlsProbe.requiresClientCertificate(pod.getStatus().getPodIP(), 50002))
                .isTrue();
    }

    @Test
    @Order(6)
    @DisplayName("M6 applications with both sidecars call each other with Dapr's control plane")
    void daprsControlPlane() {
        String registry = TestSettings.of("DAPR_REGISTRY")
                .orElseGet(() -> TestSettings.skip(
                        "DAPR_REGISTRY",
                        "a registry with Dapr's images sentry, operator and injector, with the tag INLAY_TAG"));
        startWithDaprd();
        cluster.applyToCluster(Cluster.manifest("dapr-permissions.yaml", Map.of()));
        assertThat(ControlPlane.upgrade(
                        TestSettings.registry(),
                        TestSettings.tag(),
                        "dapr_sentry.image.name=" + registry + "/sentry:" + TestSettings.tag(),
                        "dapr_operator.image.name=" + registry + "/operator:" + TestSettings.tag(),
                        "dapr_sidecar_injector.injectorImage.name=" + registry + "/injector:" + TestSettings.tag(),
                        "dapr_sidecar_injector.nativeSidecar=false"))
                .satisfies(ControlPlane::hasSucceeded);
        ControlPlane.awaitReady(cluster, ControlPlane.NAMESPACE, 1);
        cluster.client()
                .pods()
                .inNamespace(NAMESPACE)
                .withLabelIn("app", WITH_DAPRD, "with-sidecar")
                .delete();
        WITH_SIDECAR.forEach(app -> cluster.awaitReady(NAMESPACE, "app", app, 1, "2/2"));

        verifyCallsBetween(WITH_SIDECAR);
    }

    private static Pod startWithDaprd() {
        applyWithSidecar(WITH_DAPRD, "dapr.io/sidecar-image: '" + TestSettings.daprdImage() + "'");
        return cluster.awaitReady(NAMESPACE, "app", WITH_DAPRD, 1, "2/2").get(0);
    }

    private static void applyWithSidecar(String app, String annotations) {
        cluster.apply(NAMESPACE, TestApplications.orderServiceWithSidecar(app, app, annotations));
    }

    private static void verifyCallsBetween(List<String> applications) {
        for (String caller : applications) {
            for (String callee : applications) {
                eventually()
                        .untilAsserted(() -> assertThat(
                                        Http.get(cluster, pod(caller), 3500, "/v1.0/invoke/" + callee + "/method/ports")
                                                .statusCode())
                                .as(caller + " calls " + callee)
                                .isEqualTo(200));
            }
        }
    }

    /** Gets the order of the application {@code with-sidecar} through another application, and returns the status. */
    private static int getOrder(String caller) {
        return Http.get(cluster, pod(caller), 3500, "/v1.0/invoke/with-sidecar/method/order")
                .statusCode();
    }

    private static Pod pod(String app) {
        return cluster.pod(NAMESPACE, app);
    }
}
