package dev.inlay.e2e;

import static dev.inlay.e2e.Cluster.edit;
import static dev.inlay.e2e.Cluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages the resources for trust and leader election while applications exchange orders. The root certificate must be
 * kept, no TLS handshake may fail, and a new leader must be elected within 20 seconds. Each step ends with the start of
 * another application, because only new connections need a handshake.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TrustRecoveryTests {

    private static final String SYSTEM = ControlPlane.NAMESPACE;
    private static final String NAMESPACE = "trust";
    private static final String TRUST_BUNDLE = "dapr-trust-bundle";
    private static final String ROOT_CERTIFICATES = "ca.crt";
    private static final Duration API_SERVER_OUTAGE = Duration.ofMinutes(1);

    /** A rotation takes two lifetimes of a certificate. In each, sentry and an application must have time to start. */
    private static final String LIFETIME_FOR_ROTATION = "global.mtls.workloadCertTTL=90s";

    /** A certificate that is due for renewal when the outage of the API server begins is still valid after it. */
    private static final String LIFETIME_FOR_OUTAGE = "global.mtls.workloadCertTTL=3m";

    private static final String CLOCK_SKEW = "global.mtls.allowedClockSkew=10s";

    private static final List<String> ADDED_APPLICATIONS = new ArrayList<>();
    private static Cluster cluster;
    private static String rootCertificate = "";
    private static Map<String, Integer> initialRestarts = Map.of();

    @BeforeAll
    static void startApplications() {
        cluster = ControlPlane.connectToEmptyCluster();
        assertThat(ControlPlane.install("--set", LIFETIME_FOR_ROTATION + "," + CLOCK_SKEW))
                .satisfies(ControlPlane::hasSucceeded);
        TestApplications.createNamespaceWithStore(cluster, NAMESPACE);
        TestApplications.applyOrderServices(cluster, NAMESPACE);
        cluster.awaitReady(NAMESPACE, "app", "order-service", 1, "1/1");
        cluster.awaitReady(NAMESPACE, "app", "client-service", 1, "1/1");
        awaitOrders("client-service");
        rootCertificate = secretValue(ROOT_CERTIFICATES);
        initialRestarts = cluster.restarts(NAMESPACE);
    }

    @AfterAll
    static void cleanUp() {
        if (cluster != null) {
            ControlPlane.uninstall(cluster, NAMESPACE);
            cluster.close();
        }
    }

    @Test
    @Order(1)
    @DisplayName("T a rotation of the root certificate completes although sentry is killed at each step")
    void completesARotation() {
        Map<String, String> published = publishedData();
        assertThat(Cli.inlay("mtls", "renew-certificate", "-k")).satisfies(ControlPlane::hasSucceeded);
        for (String phase : List.of("distribute", "sign", "idle")) {
            ConditionFactory step = eventually().pollInterval(Duration.ofMillis(200));
            step.until(() -> rotationPhase().equals(phase));
            Pod killed = cluster.pods(SYSTEM, "app", "dapr-sentry").get(0);
            cluster.client().resource(killed).withGracePeriod(0).delete();
            // Simulates that sentry was killed after it updated the Secret and before it updated the ConfigMap.
            Map<String, String> before = published;
            edit(
                    cluster.client().configMaps().inNamespace(SYSTEM).withName(TRUST_BUNDLE),
                    map -> new ConfigMapBuilder(map).withData(before).build());
            String expected = secretValue(ROOT_CERTIFICATES);

            eventually().until(() -> expected.equals(publishedCertificates()));

            published = publishedData();
            addApplication("after-" + phase);
        }
        assertThat(secretValue(ROOT_CERTIFICATES)).isNotEqualTo(rootCertificate).containsOnlyOnce("BEGIN CERTIFICATE");
    }

    /** The applications renew their certificates during the next steps, and so before the outage of the API server. */
    @Test
    @Order(2)
    @DisplayName("T the new root certificate is kept when sentry is restarted with another lifetime of certificates")
    void keepsTheNewRoot() {
        rootCertificate = secretValue(ROOT_CERTIFICATES);

        assertThat(ControlPlane.upgrade(TestSettings.registry(), TestSettings.tag(), LIFETIME_FOR_OUTAGE, CLOCK_SKEW))
                .satisfies(ControlPlane::hasSucceeded);
        cluster.client().resource(cluster.pod(SYSTEM, "dapr-sentry")).delete();
        cluster.awaitReady(SYSTEM, "app", "dapr-sentry", 1, "1/1");

        assertThat(secretValue(ROOT_CERTIFICATES)).isEqualTo(rootCertificate);
    }

    @ParameterizedTest(name = "T the ConfigMap with the root certificates is restored after it was {0}")
    @ValueSource(strings = {"edited", "emptied", "deleted"})
    @Order(3)
    void restoresTheConfigMap(String change) {
        var bundle = cluster.client().configMaps().inNamespace(SYSTEM).withName(TRUST_BUNDLE);
        switch (change) {
            case "edited" ->
                edit(
                        bundle,
                        map -> new ConfigMapBuilder(map)
                                .addToData(ROOT_CERTIFICATES, "changed")
                                .build());
            case "emptied" ->
                edit(bundle, map -> new ConfigMapBuilder(map).withData(Map.of()).build());
            default -> bundle.delete();
        }

        eventually().until(() -> rootCertificate.equals(publishedCertificates()));

        assertThat(secretValue(ROOT_CERTIFICATES)).isEqualTo(rootCertificate);
        addApplication("after-" + change);
    }

    @ParameterizedTest(name = "T a new leader is elected within 20 s if a missing pod holds the Lease {0}")
    @ValueSource(strings = {"operator.dapr.io", "sentry.inlay.dev"})
    @Order(4)
    void electsANewLeader(String name) {
        edit(
                cluster.client().leases().inNamespace(SYSTEM).withName(name),
                lease -> new LeaseBuilder(lease)
                        .editSpec()
                        .withHolderIdentity("pod-that-does-not-exist")
                        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                        .endSpec()
                        .build());

        withinTwentySeconds().until(() -> hasLeader(name, Instant.EPOCH));

        addApplication("after-" + name.replace('.', '-'));
    }

    @Test
    @Order(5)
    @DisplayName("T after an outage of the API server, leaders are elected within 20 s and applications can be added")
    void recoversFromAnOutageOfTheApiServer() throws Exception {
        String pause = command("API_SERVER_PAUSE");
        String resume = command("API_SERVER_RESUME");
        run(pause);
        try {
            Thread.sleep(API_SERVER_OUTAGE.toMillis());
        } finally {
            run(resume);
        }
        Instant resumed = Instant.now();

        withinTwentySeconds()
                .until(() -> hasLeader("operator.dapr.io", resumed) && hasLeader("sentry.inlay.dev", resumed));

        assertThat(secretValue(ROOT_CERTIFICATES)).isEqualTo(rootCertificate);
        addApplication("after-the-outage");
    }

    @Test
    @Order(6)
    @DisplayName("T no handshake has failed, no order was rejected and no pod has restarted")
    void applicationsWereNotAffected() {
        List<String> applications = new ArrayList<>(List.of("order-service", "client-service"));
        applications.addAll(ADDED_APPLICATIONS);
        List<String> failures = applications.stream()
                .flatMap(application -> log(application)
                        .lines()
                        .filter(line -> line.contains("TLS connection failed") || line.contains("was not accepted"))
                        .map(line -> application + ": " + line))
                .toList();
        assertThat(failures).isEmpty();
        assertThat(cluster.restarts(NAMESPACE))
                .as("restarts of each pod, now and before")
                .containsAllEntriesOf(initialRestarts);
    }

    private static ConditionFactory withinTwentySeconds() {
        return eventually().atMost(Duration.ofSeconds(20));
    }

    /**
     * Starts another application that places orders. This requires that the operator creates a Service and that sentry
     * issues a certificate.
     */
    private static void addApplication(String name) {
        ADDED_APPLICATIONS.add(name);
        cluster.apply(NAMESPACE, TestApplications.manifest("additional-client.yaml", Map.of("name", name)));
        cluster.awaitReady(NAMESPACE, "app", name, 1, "1/1");
        eventually()
                .until(() -> cluster.client()
                                .services()
                                .inNamespace(NAMESPACE)
                                .withName(name + "-dapr")
                                .get()
                        != null);
        awaitOrders(name);
        awaitOrders("client-service");
    }

    /** Waits until an application has placed three more orders. */
    private static void awaitOrders(String application) {
        long before = acceptedOrders(application);
        eventually().until(() -> acceptedOrders(application) > before + 2);
    }

    private static long acceptedOrders(String application) {
        return log(application)
                .lines()
                .filter(line -> line.contains("was accepted"))
                .count();
    }

    private static String log(String application) {
        return cluster.log(cluster.pods(NAMESPACE, "app", application).get(0), "application");
    }

    /** Whether an existing pod holds a Lease and has renewed it after the given time. */
    private static boolean hasLeader(String name, Instant since) {
        Lease lease =
                cluster.client().leases().inNamespace(SYSTEM).withName(name).get();
        String holder = lease.getSpec().getHolderIdentity();
        return lease.getSpec().getRenewTime().toInstant().isAfter(since)
                && cluster.client().pods().inNamespace(SYSTEM).withName(holder).get() != null;
    }

    /** Returns a value of the Secret, which contains the private state of sentry. */
    private static String secretValue(String key) {
        Secret secret = cluster.client()
                .secrets()
                .inNamespace(SYSTEM)
                .withName(TRUST_BUNDLE)
                .get();
        return new String(Base64.getDecoder().decode(secret.getData().getOrDefault(key, "")), StandardCharsets.UTF_8);
    }

    /** Returns the content of the ConfigMap, from which applications get the root certificates. */
    private static Map<String, String> publishedData() {
        Map<String, String> data = cluster.client()
                .configMaps()
                .inNamespace(SYSTEM)
                .withName(TRUST_BUNDLE)
                .get()
                .getData();
        return data == null ? Map.of() : data;
    }

    private static String publishedCertificates() {
        return publishedData().getOrDefault(ROOT_CERTIFICATES, "");
    }

    private static String rotationPhase() {
        String state = secretValue("rotation.json");
        return state.isEmpty() ? "idle" : state.replaceAll(".*\"phase\":\"(\\w+)\".*", "$1");
    }

    private static String command(String variable) {
        return TestSettings.of(variable)
                .orElseGet(() -> TestSettings.skip(variable, "a command that pauses or resumes the API server"));
    }

    private static void run(String command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder("sh", "-c", command).inheritIO().start();
        assertThat(process.waitFor()).as(command).isZero();
    }
}
