package dev.inlay.e2e;

import static dev.inlay.e2e.Cluster.eventually;
import static dev.inlay.e2e.Shell.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the documented commands with the images under their default names: the samples with the embedded runtime, with
 * sidecars, and upgrades of a release. Steps require the previous ones.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GettingStartedTests {

    /** The commit of the last release whose Redis has no volume. */
    private static final String RELEASE = "9b05492e";

    private static final String SAMPLES = "default";
    private static final String UPGRADES = "upgrades";
    private static final String PLAIN_UPGRADES = "plain-upgrades";
    private static final String SERVICE = "http://order-service.default:80";
    private static final String API = "http://order-service-dapr.default:3500/v1.0";
    private static final String METHODS = API + "/invoke/order-service/method";

    /** The application, the ingress address, health and metadata, metrics, and the internal port. */
    private static final Set<Integer> OPEN_PORTS = Set.of(3000, 3500, 3501, 9090, 50002, 50003);

    /** A line of /proc/net/tcp for a socket that listens. */
    private static final Pattern LISTENING = Pattern.compile("\\d+: (\\w+):(\\w{4}) \\w+:0000 0A ");

    private static Cluster cluster;
    private static Dashboard dashboard;

    @TempDir
    private static Path released;

    @BeforeAll
    static void install() {
        assertThat(TestSettings.of("KUBECONFIG"))
                .as("KUBECONFIG (expected: a cluster whose nodes have the images, see tests/kubernetes/README.md)")
                .isPresent();
        run("git archive " + RELEASE + " k8s | tar -x -C " + released);
        cluster = ControlPlane.connectToEmptyCluster();
        assertThat(Cli.inlay("init", "-k", "--wait")).satisfies(ControlPlane::hasSucceeded);
        run("kubectl apply -f k8s/");
        Outsider.start(cluster);
        dashboard = Dashboard.open();
        awaitRollout();
    }

    @AfterAll
    static void uninstall() {
        if (dashboard != null) {
            dashboard.close();
        }
        if (cluster != null) {
            Shell.attempt("kubectl delete --ignore-not-found --wait=false -f k8s/ -f k8s/sidecar/");
            Shell.attempt("kubectl delete --ignore-not-found --wait=false namespace "
                    + String.join(" ", Outsider.NAMESPACE, UPGRADES, PLAIN_UPGRADES));
            ControlPlane.uninstall(cluster);
            cluster.close();
        }
    }

    @Test
    @Order(10)
    void embeddedOrdersActorsEventsAndTracesWork() {
        verifySamples("ada");

        eventually()
                .untilAsserted(() -> assertThat(dashboard.get("/actors?format=json&app=order-service&actor=ada"))
                        .contains("\"text\":\"7\""));
    }

    @Test
    @Order(11)
    void embeddedOtherPodsReachOnlyWhatTheIngressRoutes() {
        verifyClosed();
    }

    @Test
    @Order(12)
    void totalsSurviveTheDeletionOfTheRedisPod() {
        assertThat(order("grace", 5)).isEqualTo("5");

        run("kubectl delete pod redis-master-0");
        cluster.awaitReady(SAMPLES, "app", "redis", 1, "1/1");

        // From Redis itself, because the actor has its total in memory, too.
        assertThat(redis(SAMPLES, "keys \"*grace*\"")).contains("Customer");
        eventually().untilAsserted(() -> assertThat(order("grace", 0)).isEqualTo("5"));
    }

    @Test
    @Order(13)
    void embeddedARollingRestartRefusesNoRequest() throws IOException {
        verifyRollingRestart();

        assertThat(order("grace", 0)).isEqualTo("5");
    }

    @Test
    @Order(20)
    void withSidecarsOrdersActorsEventsAndTracesWork() {
        run("kubectl apply -f k8s/sidecar/");
        awaitRollout();

        assertThat(Cluster.readiness(cluster.pod(SAMPLES, "order-service"))).isEqualTo("2/2");
        verifySamples("edsger");
        assertThat(order("grace", 0)).isEqualTo("5");
    }

    @Test
    @Order(21)
    void withSidecarsOtherPodsReachOnlyWhatTheIngressRoutes() {
        verifyClosed();
    }

    @Test
    @Order(22)
    void withSidecarsARollingRestartRefusesNoRequest() throws IOException {
        verifyRollingRestart();
    }

    @Test
    @Order(23)
    void noContainerWithADefaultImageNameCanBePulled() {
        assertThat(cluster.client().pods().inAnyNamespace().list().getItems().stream()
                        .flatMap(pod -> Stream.concat(
                                pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream()))
                        .filter(container -> container.getImage().startsWith("ghcr.io/inlay/")))
                .anyMatch(container -> container.getName().equals("daprd"))
                .allSatisfy(container -> assertThat(container.getImagePullPolicy())
                        .as(container.getName())
                        .isEqualTo("Never"));
    }

    @Test
    @Order(30)
    void aReleaseOfTheChartIsUpgradedWithItsData() {
        run("kubectl scale deployment order-service client-service --replicas=0");
        String upgrade = "helm upgrade --install orders --namespace " + UPGRADES + " --create-namespace --wait"
                + " --set orderService.replicas=0,clientService.enabled=false ";
        run(upgrade + released.resolve("k8s/charts/order-demo"));
        redis(UPGRADES, "set order 42");

        run(upgrade + "k8s/charts/order-demo");
        // The Redis of the release starts empty, which must not replace the data.
        run("helm rollback orders 1 --wait --namespace " + UPGRADES);
        run(upgrade + "k8s/charts/order-demo");
        // The first upgrade has created the claim as a hook; this one must adopt it.
        run(upgrade + "k8s/charts/order-demo");

        verifyRedisKeeps(UPGRADES, "42");
    }

    @Test
    @Order(31)
    void theReleasedManifestsAreUpgradedWithTheDocumentedBackup() {
        cluster.createNamespace(PLAIN_UPGRADES);
        String kubectl = "kubectl -n " + PLAIN_UPGRADES;
        Path backup = released.resolve("redis.tar");
        run(kubectl + " apply -f " + released.resolve("k8s"));
        run(kubectl + " scale deployment --all --replicas=0");
        run(kubectl + " rollout status statefulset/redis-master --timeout=4m");
        redis(PLAIN_UPGRADES, "set order 43");

        run(kubectl + " exec redis-master-0 -- tar -c -C /data appendonlydir >" + backup);
        run(kubectl + " apply -f k8s/");
        run(kubectl + " scale deployment --all --replicas=0");
        run(kubectl + " rollout status statefulset/redis-master --timeout=4m");
        run(kubectl + " exec -i redis-master-0 -- sh -c 'rm -r /data/appendonlydir && tar -x -C /data' <" + backup);

        verifyRedisKeeps(PLAIN_UPGRADES, "43");
    }

    @Test
    @Order(40)
    void aMissingImageIsReportedWithTheCommandsThatBuildIt() {
        String notes = run("helm upgrade orders k8s/charts/order-demo --namespace " + UPGRADES
                + " --set image.tag=missing,clientService.enabled=false");

        assertThat(notes).contains("ErrImageNeverPull", "images/load.sh");
        eventually()
                .untilAsserted(() -> assertThat(Cli.inlay("status", "-k").output())
                        .contains(
                                "ghcr.io/inlay/order-service:missing", "docker buildx bake --load", "images/load.sh"));
    }

    /** Waits until the samples are ready and their previous pods are gone. */
    private static void awaitRollout() {
        for (String service : List.of("order-service", "client-service")) {
            run("kubectl rollout status deployment/" + service + " --timeout=4m");
        }
        eventually()
                .until(() -> cluster.client().pods().inNamespace(SAMPLES).list().getItems().stream()
                        .allMatch(pod -> pod.getMetadata().getDeletionTimestamp() == null));
    }

    private static String order(String customer, int price) {
        return Outsider.body("--post-data '' '" + SERVICE + "/customers/" + customer + "/orders?price=" + price + "'");
    }

    private static String redis(String namespace, String command) {
        return run("kubectl exec -n " + namespace + " redis-master-0 -- sh -c 'REDISCLI_AUTH=$REDIS_PASSWORD redis-cli "
                        + command + "'")
                .strip();
    }

    private static String clientLog() {
        return cluster.log(cluster.pod(SAMPLES, "client-service"), "client-service");
    }

    private static void verifySamples(String customer) {
        eventually().untilAsserted(() -> assertThat(clientLog()).contains(" was accepted", " was stored"));
        assertThat(Outsider.body(SERVICE + "/order")).contains("orderId");
        assertThat(order(customer, 3)).isEqualTo("3");
        assertThat(order(customer, 4)).isEqualTo("7");
        String checkout = SERVICE + "/checkouts/" + customer;
        Outsider.body("--post-data '' '" + checkout + "?price=5'");
        Outsider.body("--post-data '' " + checkout + "/approval");
        eventually().untilAsserted(() -> assertThat(Outsider.body(checkout)).contains("COMPLETED"));
        eventually().untilAsserted(() -> {
            assertThat(dashboard.get("/overview?format=json"))
                    .contains("\"id\":\"order-service\",\"health\":\"READY\"")
                    .contains("\"from\":\"client-service\",\"to\":\"order-service\"");
            assertThat(dashboard.get("/state?format=json&app=order-service&key=order"))
                    .contains("orderId");
            assertThat(dashboard.get("/topics?format=json")).contains("orders.placed");
            assertThat(dashboard.get("/traces?format=json&app=order-service"))
                    .contains("\"service\":\"client-service\"", "\"others\":[\"order-service\"]");
            assertThat(dashboard.get("/logs?app=order-service")).contains("Got a new order!");
        });
    }

    private static void verifyClosed() {
        assertThat(Outsider.body(METHODS + "/order")).contains("orderId");
        assertThat(Outsider.status("--header 'Host: orders.example' " + METHODS + "/order"))
                .isEqualTo(200);
        assertThat(Outsider.status(API + "/healthz")).isEqualTo(204);
        assertThat(Outsider.body(API + "/metadata")).contains("\"id\":\"order-service\"");
        assertThat(List.of(
                        API + "/state/statestore/order",
                        API + "/secrets/kubernetes/bulk",
                        API + "/invoke/client-service/method/actuator/health",
                        "--header 'dapr-app-id: client-service' " + METHODS + "/actuator/health",
                        "--post-data 1 " + API + "/publish/pubsub/orders.placed",
                        "--post-data 1 " + API + "/actors/Customer/ada/method/order",
                        "--post-data '' " + API + "/shutdown"))
                .allSatisfy(request ->
                        assertThat(Outsider.status(request)).as(request).isEqualTo(403));
        assertThat(Outsider.send("redis-master.default", 6379, "AUTH order-demo\\r\\nDBSIZE\\r\\nQUIT\\r\\n"))
                .contains("WRONGPASS", "NOAUTH");
        assertThat(Outsider.status("--post-data '' '" + METHODS + "/customers/private-name/orders?price=1'"))
                .isEqualTo(200);
        for (String service : List.of("order-service", "client-service")) {
            verifyPorts(cluster.pod(SAMPLES, service), service);
        }
    }

    private static void verifyPorts(Pod pod, String service) {
        String host = pod.getStatus().getPodIP();
        String sockets = run(
                "kubectl exec " + pod.getMetadata().getName() + " -c " + service + " -- sh -c 'cat /proc/net/tcp*'");
        Set<Integer> open = LISTENING
                .matcher(sockets)
                .results()
                .filter(socket -> !socket.group(1).endsWith("0100007F")
                        && !socket.group(1).equals("0".repeat(24) + "01000000"))
                .map(socket -> Integer.parseInt(socket.group(2), 16))
                .collect(Collectors.toSet());
        assertThat(open).as("ports of %s", service).contains(3000).isSubsetOf(OPEN_PORTS);
        assertThat(open.contains(3500)).isEqualTo(service.equals("order-service"));
        assertThat(TlsProbe.requiresClientCertificate(host, 50002)).isTrue();
        assertThat(Outsider.body("http://" + host + ":9090/metrics"))
                .contains("dapr_")
                .doesNotContain("private-name");
        assertThat(List.of(
                        ":3501/v1.0/state/statestore/order",
                        ":3000/actuator",
                        ":3000/actuator/env",
                        ":3000/actuator/circuitbreakers",
                        ":3000/dapr/config",
                        ":3000/dapr/subscribe",
                        ":3000/actors/Customer/ada/method/order"))
                .allSatisfy(path -> assertThat(Outsider.status("http://" + host + path))
                        .as(path)
                        .isEqualTo(404));
    }

    private static void verifyRollingRestart() throws IOException {
        run("kubectl scale deployment/order-service --replicas=2");
        awaitRollout();
        int logged = clientLog().length();
        int total = Integer.parseInt(order("load", 0));

        String result = Outsider.underLoad(
                String.join(
                        " ",
                        "close " + SERVICE + "/neworder",
                        "keep-alive " + SERVICE + "/neworder",
                        "keep-alive " + METHODS + "/neworder",
                        "close '" + SERVICE + "/customers/load/orders?price=1'"),
                () -> {
                    run("kubectl rollout restart deployment/order-service");
                    awaitRollout();
                });

        System.out.println(result);
        assertThat(result).doesNotContain("FAILED");
        assertThat(result.lines().filter(line -> line.matches("[1-9]\\d+ accepted.*")))
                .hasSize(4);
        int added = Integer.parseInt(order("load", 1)) - 1 - total;
        assertThat(result)
                .as("each accepted order counts once")
                .contains("\n" + added + " accepted: close " + SERVICE + "/customers");
        assertThat(clientLog().substring(logged)).contains(" was accepted").doesNotContain("was not accepted");
    }

    private static void verifyRedisKeeps(String namespace, String order) {
        run("kubectl delete pod redis-master-0 -n " + namespace);
        cluster.awaitReady(namespace, "app", "redis", 1, "1/1");

        assertThat(redis(namespace, "get order")).isEqualTo(order);
        assertThat(redis(namespace, "auth order-demo")).contains("WRONGPASS");
    }
}
