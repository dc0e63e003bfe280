package dev.inlay.e2e;

import static dev.inlay.e2e.Cluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Installs, upgrades and inspects the control plane with the command line interface. Each step requires the previous
 * ones.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InstallationTests {

    private static final String SYSTEM = ControlPlane.NAMESPACE;

    private static Cluster cluster;

    @BeforeAll
    static void connect() {
        cluster = ControlPlane.connectToEmptyCluster();
    }

    @AfterAll
    static void cleanUp() {
        if (cluster != null) {
            ControlPlane.uninstall(cluster);
            cluster.close();
        }
    }

    @Test
    @Order(101)
    @DisplayName("A4 init -k supports another namespace, disabled mTLS and high availability")
    void installWithOptions() {
        Cli.Result uninstalled;
        try {
            assertThat(ControlPlane.install("-n", "mynamespace", "--enable-mtls=false", "--enable-ha=true"))
                    .satisfies(ControlPlane::hasSucceeded);
            ControlPlane.awaitReady(cluster, "mynamespace", 3);
            assertThat(Cli.inlay("mtls", "-k").output()).contains("Mutual TLS is disabled in your Kubernetes cluster");
        } finally {
            uninstalled = Cli.inlay("uninstall", "-k", "--all", "-n", "mynamespace");
            cluster.deleteNamespace("mynamespace");
        }

        assertThat(uninstalled).satisfies(ControlPlane::hasSucceeded);
        assertThat(ControlPlane.installedResources(cluster)).isEmpty();
    }

    @Test
    @Order(110)
    @DisplayName("A1 init -k installs the control plane in the namespace dapr-system")
    void install() {
        Cli.Result result = ControlPlane.install();

        assertThat(result).satisfies(ControlPlane::hasSucceeded);
        assertThat(result.output())
                .contains(
                        "Installing control plane",
                        "The control plane is installed in namespace dapr-system and ready");
        assertThat(cluster.client().namespaces().withName(SYSTEM).get()).isNotNull();
    }

    @Test
    @Order(120)
    @DisplayName("A2 all pods are ready without restarts, and the services have Dapr's names and ports")
    void pods() {
        for (String deployment : ControlPlane.DEPLOYMENTS) {
            assertThat(cluster.awaitReady(SYSTEM, "app", deployment, 1, "1/1"))
                    .allSatisfy(pod ->
                            assertThat(Cluster.restarts(pod)).as(deployment).isZero());
        }
        assertThat(cluster.ports(SYSTEM, "dapr-api")).contains(443, 80);
        assertThat(cluster.ports(SYSTEM, "dapr-sentry")).contains(443);
        assertThat(cluster.ports(SYSTEM, "dapr-sidecar-injector")).contains(443);
        assertThat(cluster.ports(SYSTEM, "dapr-webhook")).contains(443);
    }

    @Test
    @Order(121)
    @DisplayName("A2 dapr-placement-server is installed")
    void placement() {
        assertThat(cluster.awaitReady(SYSTEM, "app", "dapr-placement-server", 1, "1/1"))
                .hasSize(1);
        assertThat(cluster.ports(SYSTEM, "dapr-placement-server")).contains(50005);
    }

    @Test
    @Order(122)
    @DisplayName("A2 dapr-scheduler-server is installed")
    void scheduler() {
        assertThat(cluster.awaitReady(SYSTEM, "app", "dapr-scheduler-server", 1, "1/1"))
                .hasSize(1);
        assertThat(cluster.ports(SYSTEM, "dapr-scheduler-server")).contains(50006);
    }

    @Test
    @Order(123)
    @DisplayName("A2 dapr-dashboard is installed")
    void dashboard() {
        cluster.awaitReady(SYSTEM, "app", "dapr-dashboard", 1, "1/1");
        assertThat(cluster.ports(SYSTEM, "dapr-dashboard")).contains(8080);
    }

    @Test
    @Order(130)
    @DisplayName("A3 sentry has created the trust bundle, and the webhook of the injector uses it")
    void trustBundle() {
        Map<String, String> secret = cluster.client()
                .secrets()
                .inNamespace(SYSTEM)
                .withName("dapr-trust-bundle")
                .get()
                .getData();
        Map<String, String> anchors = cluster.client()
                .configMaps()
                .inNamespace(SYSTEM)
                .withName("dapr-trust-bundle")
                .get()
                .getData();
        String bundle = cluster.client()
                .admissionRegistration()
                .v1()
                .mutatingWebhookConfigurations()
                .withName("dapr-sidecar-injector")
                .get()
                .getWebhooks()
                .get(0)
                .getClientConfig()
                .getCaBundle();

        assertThat(secret).containsKeys("ca.crt", "issuer.crt", "issuer.key");
        assertThat(anchors).containsKey("ca.crt");
        assertThat(bundle).isEqualTo(secret.get("ca.crt"));
    }

    @Test
    @Order(140)
    @DisplayName("A5 an upgrade can enable and disable high availability")
    void highAvailability() {
        Cli.Result upgraded = ControlPlane.upgrade(
                TestSettings.registry(), TestSettings.tag(), "global.ha.enabled=true", "global.ha.replicaCount=2");
        assertThat(upgraded).satisfies(ControlPlane::hasSucceeded);
        ControlPlane.awaitReady(cluster, SYSTEM, 2);
        assertThat(ControlPlane.upgrade(TestSettings.registry(), TestSettings.tag(), "global.ha.enabled=false"))
                .satisfies(ControlPlane::hasSucceeded);
        ControlPlane.awaitReady(cluster, SYSTEM, 1);
    }

    @Test
    @Order(141)
    @DisplayName("A5 an upgrade that would leave the scheduler's jobs in its file is refused")
    void schedulerDatabase() {
        Cli.Result refused = ControlPlane.upgrade(
                TestSettings.registry(), TestSettings.tag(), "dapr_scheduler.database.existingSecret=database");

        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("keeps its jobs in a file", "inlay scheduler export");
        ControlPlane.awaitReady(cluster, SYSTEM, 1);
    }

    @Test
    @Order(150)
    @DisplayName("A6 upgrade -k installs another version and keeps the trust bundle")
    void upgrade() {
        String before = rootCertificate();

        Cli.Result result = ControlPlane.upgrade(TestSettings.registry(), TestSettings.nextTag());

        assertThat(result).satisfies(ControlPlane::hasSucceeded);
        assertThat(result.output())
                .contains(
                        "The control plane in namespace " + SYSTEM + " is version " + TestSettings.tag(),
                        "The control plane is version " + TestSettings.nextTag()
                                + " now. To update the sidecars, restart the applications");
        for (String deployment : ControlPlane.DEPLOYMENTS) {
            assertThat(cluster.awaitReady(SYSTEM, "app", deployment, 1, "1/1").get(0))
                    .satisfies(pod -> assertThat(
                                    pod.getSpec().getContainers().get(0).getImage())
                            .endsWith(":" + TestSettings.nextTag()));
        }
        assertThat(rootCertificate()).isEqualTo(before);
    }

    @Test
    @Order(160)
    @DisplayName("A7 status -k lists all services as healthy and running")
    void status() {
        eventually().untilAsserted(() -> {
            Cli.Result result = Cli.inlay("status", "-k");
            assertThat(result).satisfies(ControlPlane::hasSucceeded);
            assertThat(result.output())
                    .containsSubsequence(
                            "NAME", "NAMESPACE", "HEALTHY", "STATUS", "REPLICAS", "VERSION", "AGE", "CREATED");
            for (String deployment : ControlPlane.DEPLOYMENTS) {
                assertThat(result.output().lines().filter(line -> line.contains(deployment)))
                        .singleElement()
                        .satisfies(
                                line -> assertThat(line).contains(SYSTEM, "True", "Running", TestSettings.nextTag()));
            }
        });
    }

    private static String rootCertificate() {
        return Objects.requireNonNull(
                cluster.client()
                        .secrets()
                        .inNamespace(SYSTEM)
                        .withName("dapr-trust-bundle")
                        .get()
                        .getData()
                        .get("ca.crt"),
                "the trust bundle has no ca.crt");
    }
}
