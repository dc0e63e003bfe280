package dev.inlay.e2e;

import static dev.inlay.e2e.Cluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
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
 * Kills parts of the control plane while applications exchange orders. No order may be lost, and no pod of an
 * application may restart.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ChaosTests {

    private static final String NAMESPACE = "chaos";
    private static final String REJECTED = "was not accepted";
    private static final Pattern PERSISTED = Pattern.compile("Successfully persisted state for Order ID: (\\d+)");

    private static final Application NODE = new Application("node", "node");
    private static final Application PYTHON = new Application("python", "python");
    private static final Application EMBEDDED = new Application("order-service", "application");
    private static final Application CLIENT = new Application("client-service", "application");

    private static Cluster cluster;

    /** The length of the senders' logs when all applications were ready. Errors before that are ignored. */
    private static Map<Application, Integer> initialLogLengths = Map.of();

    /** The restarts of each pod before the test. On a busy machine, a pod may restart because Redis starts too late. */
    private static Map<String, Integer> initialRestarts = Map.of();

    private record Application(String label, String container) {}

    @BeforeAll
    static void startApplications() {
        cluster = ControlPlane.connectToEmptyCluster();
        assertThat(ControlPlane.install()).satisfies(ControlPlane::hasSucceeded);
        TestApplications.createNamespaceWithStore(cluster, NAMESPACE);
        cluster.apply(NAMESPACE, Samples.receiver());
        TestApplications.applyOrderServices(cluster, NAMESPACE);
        cluster.awaitReady(NAMESPACE, "app", "node", 1, "2/2");
        cluster.awaitReady(NAMESPACE, "app", "order-service", 1, "1/1");
        cluster.apply(NAMESPACE, Samples.sender());
        cluster.awaitReady(NAMESPACE, "app", "python", 1, "2/2");
        cluster.awaitReady(NAMESPACE, "app", "client-service", 1, "1/1");
        eventually().until(() -> lastOrder(NODE) > 0 && lastOrder(EMBEDDED) > 0);
        initialLogLengths =
                Map.of(PYTHON, log(PYTHON).length(), CLIENT, log(CLIENT).length());
        initialRestarts = cluster.restarts(NAMESPACE);
    }

    @AfterAll
    static void cleanUp() {
        if (cluster != null) {
            ControlPlane.uninstall(cluster, NAMESPACE);
            cluster.close();
        }
    }

    @ParameterizedTest(name = "K {0} restarts after it was killed, and orders continue")
    @ValueSource(strings = {"dapr-sentry", "dapr-operator", "dapr-sidecar-injector"})
    @Order(1)
    void ordersContinueAfterAKill(String deployment) {
        Pod killed = cluster.pods("dapr-system", "app", deployment).get(0);
        long before = lastOrder(NODE);
        long embeddedBefore = lastOrder(EMBEDDED);

        cluster.client().resource(killed).withGracePeriod(0).delete();

        eventually()
                .until(() -> cluster.pods("dapr-system", "app", deployment).stream()
                        .noneMatch(pod -> pod.getMetadata()
                                .getName()
                                .equals(killed.getMetadata().getName())));
        cluster.awaitReady("dapr-system", "app", deployment, 1, "1/1");
        eventually().until(() -> lastOrder(NODE) > before + 3);
        eventually().until(() -> lastOrder(EMBEDDED) > embeddedBefore + 3);
    }

    @Test
    @Order(2)
    @DisplayName("K no order is lost and no pod has restarted")
    void noOrderIsLost() {
        assertThat(log(PYTHON).substring(initialLogLengths.getOrDefault(PYTHON, 0)))
                .doesNotContain("HTTP", "Error", "refused", REJECTED);
        assertThat(log(CLIENT).substring(initialLogLengths.getOrDefault(CLIENT, 0)))
                .doesNotContain(REJECTED);
        for (Application service : List.of(NODE, EMBEDDED)) {
            List<Long> orders = orders(service);
            List<Long> sent = LongStream.rangeClosed(orders.get(0), orders.get(orders.size() - 1))
                    .boxed()
                    .toList();
            List<Long> missing =
                    sent.stream().filter(order -> !orders.contains(order)).toList();
            assertThat(orders)
                    .as(() -> "orders of " + service.label() + "; log of the missing ones: " + logOf(missing))
                    .containsExactlyElementsOf(sent);
        }
        assertThat(cluster.restarts(NAMESPACE))
                .as("restarts of each pod, now and before")
                .isEqualTo(initialRestarts);
    }

    /** Returns the log lines of all applications that contain one of the orders. */
    private static String logOf(List<Long> orders) {
        return Stream.of(CLIENT, EMBEDDED, PYTHON, NODE)
                .flatMap(application -> log(application)
                        .lines()
                        .filter(line -> orders.stream()
                                .anyMatch(order -> line.matches(".*[Oo]rder(Id| ID)?\\W+" + order + "\\b.*")))
                        .map(line -> "\n" + application.label() + ": " + line))
                .collect(Collectors.joining());
    }

    private static long lastOrder(Application service) {
        List<Long> orders = orders(service);
        return orders.get(orders.size() - 1);
    }

    private static List<Long> orders(Application service) {
        List<Long> orders = PERSISTED
                .matcher(log(service))
                .results()
                .map(found -> Long.valueOf(found.group(1)))
                .toList();
        assertThat(orders).as("orders of " + service.label()).isNotEmpty();
        return orders;
    }

    private static String log(Application application) {
        return cluster.log(cluster.pod(NAMESPACE, application.label()), application.container());
    }
}
