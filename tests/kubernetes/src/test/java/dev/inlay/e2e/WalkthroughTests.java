package dev.inlay.e2e;

import static dev.inlay.e2e.Cluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.http.HttpResponse;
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
 * Runs the {@link Samples}, tests failures and settings of the sidecar, and uninstalls the control plane.
 * Each step requires the previous ones.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WalkthroughTests {

    private static final String SYSTEM = ControlPlane.NAMESPACE;
    private static final String LAB = "dapr-lab02";
    private static final String REDIS = "redis-master." + LAB + ".svc.cluster.local:6379";
    private static final ResourceDefinitionContext COMPONENTS = new ResourceDefinitionContext.Builder()
            .withGroup("dapr.io")
            .withVersion("v1alpha1")
            .withKind("Component")
            .withNamespaced(true)
            .build();

    private static Cluster cluster;

    @BeforeAll
    static void install() {
        cluster = ControlPlane.connectToEmptyCluster();
        assertThat(ControlPlane.install()).satisfies(ControlPlane::hasSucceeded);
    }

    @AfterAll
    static void cleanUp() {
        if (cluster != null) {
            ControlPlane.uninstall(cluster, LAB);
            cluster.close();
        }
    }

    // --- B. Hello World

    @Test
    @Order(210)
    @DisplayName("B1 Redis runs in dapr-lab02, without a password")
    void redis() {
        cluster.createNamespace(LAB);
        cluster.apply(LAB, Cluster.manifest("redis.yaml", Map.of("image", TestSettings.redisImage())));

        cluster.awaitReady(LAB, "app", "redis", 1, "1/1");
        assertThat(cluster.ports(LAB, "redis-master")).containsExactly(6379);
    }

    @Test
    @Order(220)
    @DisplayName("B2 the Component statestore can be created")
    void component() {
        applyStateStore(REDIS);

        assertThat(Cli.inlay("components", "-k", "-A").output()).contains("statestore", "state.redis", "v1", LAB);
    }

    @Test
    @Order(230)
    @DisplayName("B3 the applications can be deployed, B4 their pods are ready and contain the sidecar")
    void applications() {
        cluster.apply(LAB, Samples.receiver());
        cluster.apply(LAB, Samples.sender());

        Pod node = cluster.awaitReady(LAB, "app", "node", 1, "2/2").get(0);
        Pod python = cluster.awaitReady(LAB, "app", "python", 1, "2/2").get(0);

        assertThat(List.of(node, python))
                .allSatisfy(pod -> assertThat(Sidecars.of(pod).getImage()).startsWith(TestSettings.registry() + "/"));
    }

    @Test
    @Order(240)
    @DisplayName("B4 the operator creates headless services, B5 with the ports 80, 50001, 50002 and 9090")
    void services() {
        for (String name : List.of("nodeapp-dapr", "pythonapp-dapr")) {
            eventually().untilAsserted(() -> {
                Service service = cluster.client()
                        .services()
                        .inNamespace(LAB)
                        .withName(name)
                        .get();
                assertThat(service).as(name).isNotNull();
                assertThat(service.getSpec().getClusterIP()).isEqualTo("None");
            });
            assertThat(cluster.ports(LAB, name)).containsExactly(80, 50001, 50002, 9090);
        }
        assertThat(cluster.client()
                        .genericKubernetesResources(COMPONENTS)
                        .inNamespace(LAB)
                        .list()
                        .getItems())
                .extracting(resource -> resource.getMetadata().getName())
                .containsExactly("statestore");
    }

    @Test
    @Order(260)
    @DisplayName("B6 list -k lists the applications and their ports")
    void list() {
        String output = Cli.inlay("list", "-k", "-A").output();

        assertThat(output).containsSubsequence("NAMESPACE", "APP ID", "APP PORT", "AGE", "CREATED");
        assertThat(output.lines().filter(line -> line.contains("nodeapp")))
                .singleElement()
                .satisfies(line -> assertThat(line).contains(LAB, "3000"));
        assertThat(output.lines().filter(line -> line.contains("pythonapp")))
                .singleElement()
                .satisfies(line -> assertThat(line).doesNotContain("3000"));
    }

    @Test
    @Order(270)
    @DisplayName("B7 the dashboard lists both applications of the selected namespace")
    void dashboard() {
        try (Dashboard dashboard = Dashboard.open()) {
            eventually().untilAsserted(() -> {
                String overview = dashboard.get("/overview?format=json&namespace=" + LAB);
                assertThat(overview)
                        .contains("\"id\":\"nodeapp\",\"health\":\"READY\"")
                        .contains("\"id\":\"pythonapp\",\"health\":\"READY\"")
                        .contains("\"from\":\"pythonapp\",\"to\":\"nodeapp\"");
            });
            assertThat(dashboard.get("/overview")).contains("<option value=\"" + LAB + "\">");
            assertThat(dashboard.get("/logs?app=nodeapp&namespace=" + LAB)).contains("Got a new order!");
            assertThat(dashboard.get("/state?format=json&app=nodeapp&key=order&namespace=" + LAB))
                    .contains("orderId");
        }
    }

    @Test
    @Order(280)
    @DisplayName("B7 the dashboard shows a namespace to whoever may see its pods, and no other one")
    void dashboardOfOneNamespace() {
        String token = cluster.createViewer(LAB, "alice");
        try (Dashboard dashboard = Dashboard.open()) {
            assertThat(dashboard.get("/overview?format=json", token)).contains("nodeapp", "pythonapp");
            assertThat(dashboard.get("/overview?namespace=" + SYSTEM, token)).contains("You may not see " + SYSTEM);
            assertThat(dashboard.get("/state?format=json&app=nodeapp&key=order", token))
                    .contains("pods/portforward")
                    .doesNotContain("orderId");
            assertThat(dashboard.get("/overview?format=json", "invalid")).contains("This token is not valid");
        }
    }

    // --- C. Service invocation and state

    @Test
    @Order(310)
    @DisplayName("C1 the application responds, C2 orders are received and persisted")
    void ordersArePersisted() {
        Pod node = pod("node");

        assertThat(Http.get(cluster, node, 3000, "/ports").body()).contains("3500", "50001");
        eventually()
                .untilAsserted(() -> assertThat(cluster.log(node, "node"))
                        .contains(
                                Samples.receiverStarted(),
                                "Got a new order! Order ID: ",
                                "Successfully persisted state for Order ID: "));
    }

    @Test
    @Order(330)
    @DisplayName("C3 an order can be stored and read")
    void roundTrip() {
        cluster.scale(LAB, "pythonapp", 0);
        // A pod that is being deleted still sends orders.
        eventually()
                .until(() -> cluster.client()
                        .pods()
                        .inNamespace(LAB)
                        .withLabel("app", "python")
                        .list()
                        .getItems()
                        .isEmpty());
        Pod node = pod("node");

        eventually().untilAsserted(() -> {
            assertThat(Http.post(cluster, node, 3000, "/neworder", "{\"data\": { \"orderId\": \"42\" } }")
                            .statusCode())
                    .isEqualTo(200);
            assertThat(Http.get(cluster, node, 3000, "/order").body()).isEqualTo("{\"orderId\":\"42\"}");
        });
    }

    @Test
    @Order(340)
    @DisplayName("C4 the API of the sidecar supports service invocation and metadata")
    void sidecarApi() {
        Pod node = pod("node");

        assertThat(Http.post(
                                cluster,
                                node,
                                3500,
                                "/v1.0/invoke/nodeapp/method/neworder",
                                "{\"data\": { \"orderId\": \"43\" } }")
                        .statusCode())
                .isEqualTo(200);
        assertThat(Http.get(cluster, node, 3500, "/v1.0/invoke/nodeapp/method/order")
                        .body())
                .isEqualTo("{\"orderId\":\"43\"}");
        assertThat(Http.get(cluster, node, 3500, "/v1.0/metadata").body()).contains("\"id\":\"nodeapp\"", "statestore");
        cluster.scale(LAB, "pythonapp", 1);
        cluster.awaitReady(LAB, "app", "python", 1, "2/2");
    }

    // --- D. Failures

    @Test
    @Order(410)
    @DisplayName("D1 without Redis, orders fail, the pod stays ready, and a new replica logs why it is not ready")
    void redisStopped() {
        // The sender has just started, and client-service sends nothing until it has read the last order.
        awaitNextOrder();
        Pod node = pod("node");
        cluster.client()
                .apps()
                .statefulSets()
                .inNamespace(LAB)
                .withName("redis-master")
                .scale(0);
        eventually().until(() -> cluster.pods(LAB, "app", "redis").isEmpty());

        eventually().untilAsserted(() -> assertThat(cluster.log(node, "node")).contains("Failed to persist state."));
        assertThat(saveThroughSidecar()).isEqualTo(500);
        assertThat(Cluster.readiness(pod("node"))).isEqualTo("2/2");

        cluster.scale(LAB, "nodeapp", 2);
        eventually().untilAsserted(() -> {
            Pod replica = podOtherThan(node);
            assertThat(Cluster.readiness(replica)).isEqualTo("1/2");
            assertThat(Sidecars.logWithPrevious(cluster, replica))
                    .contains("level=warning")
                    .contains("statestore");
        });

        cluster.client()
                .apps()
                .statefulSets()
                .inNamespace(LAB)
                .withName("redis-master")
                .scale(1);
        cluster.awaitReady(LAB, "app", "redis", 1, "1/1");
        cluster.awaitReady(LAB, "app", "node", 2, "2/2");
        cluster.scale(LAB, "nodeapp", 1);
        cluster.awaitReady(LAB, "app", "node", 1, "2/2");
        awaitNextOrder();
        eventually().untilAsserted(() -> assertThat(saveThroughSidecar()).isEqualTo(204));
    }

    @Test
    @Order(420)
    @DisplayName("D2 with a wrong redisHost the pod is not ready and its log contains the component and the host")
    void wrongHost() {
        String wrong = "redis-master.dapr-lab2.svc.cluster.local:6379";
        cluster.scale(LAB, "nodeapp", 0);
        eventually().until(() -> cluster.pods(LAB, "app", "node").isEmpty());
        applyStateStore(wrong);
        cluster.scale(LAB, "nodeapp", 1);

        eventually().untilAsserted(() -> {
            assertThat(Sidecars.logWithPrevious(cluster, pod("node")))
                    .contains("statestore (state.redis/v1)", wrong.substring(0, wrong.indexOf(':')));
            assertThat(Cluster.readiness(pod("node"))).isEqualTo("1/2");
        });

        applyStateStore(REDIS);
        cluster.client().pods().inNamespace(LAB).withLabel("app", "node").delete();
        cluster.awaitReady(LAB, "app", "node", 1, "2/2");
    }

    @Test
    @Order(430)
    @DisplayName("D3 logs -k prints the sidecar's log")
    void logs() {
        Cli.Result result = Cli.inlay("logs", "-k", "-a", "nodeapp", "-n", LAB);

        assertThat(result).satisfies(ControlPlane::hasSucceeded);
        assertThat(result.output()).contains("dapr initialized. Status: Running.", "Fetched logs");
    }

    // --- E. Settings of the sidecar

    @Test
    @Order(510)
    @DisplayName("E1, E5 the API can be exposed by an Ingress if the sidecar listens on all addresses")
    void ingress() {
        cluster.apply(LAB, Cluster.manifest("ingress.yaml", Map.of()));
        cluster.annotate(LAB, "nodeapp", Map.of("dapr.io/sidecar-listen-addresses", "0.0.0.0"));
        Pod node = cluster.awaitReady(LAB, "app", "node", 1, "2/2").get(0);

        assertThat(cluster.client()
                        .network()
                        .v1()
                        .ingresses()
                        .inNamespace(LAB)
                        .withName("nodeapp-dapr")
                        .get())
                .isNotNull();
        assertThat(Http.get("http://" + node.getStatus().getPodIP() + ":3500/v1.0/metadata")
                        .statusCode())
                .isEqualTo(200);
    }

    @Test
    @Order(520)
    @DisplayName("E2 health checks are served on the API port and on the public port")
    void health() {
        assertThat(Http.get(cluster, pod("node"), 3500, "/v1.0/healthz").statusCode())
                .isEqualTo(204);
        assertThat(Http.get(cluster, pod("node"), 3501, "/v1.0/healthz").statusCode())
                .isEqualTo(204);
    }

    @Test
    @Order(530)
    @DisplayName("E3 an annotation selects the Configuration of an application")
    void configuration() {
        String secrets = "/v1.0/secrets/kubernetes/bulk";
        assertThat(Http.get(cluster, pod("node"), 3500, secrets).statusCode()).isNotEqualTo(404);
        cluster.apply(LAB, Cluster.manifest("configuration.yaml", Map.of()));
        cluster.annotate(LAB, "nodeapp", Map.of("dapr.io/config", "nodeconfig"));

        Pod node = cluster.awaitReady(LAB, "app", "node", 1, "2/2").get(0);

        HttpResponse<String> denied = Http.get(cluster, node, 3500, secrets);
        assertThat(denied.statusCode()).isEqualTo(404);
        assertThat(Cli.inlay("configurations", "-k", "-A").output()).contains("nodeconfig");
    }

    @Test
    @Order(560)
    @DisplayName("E6 calls between instances use mTLS")
    void mutualTls() {
        assertThat(Cli.inlay("mtls", "-k").output()).contains("Mutual TLS is enabled in your Kubernetes cluster");
        assertThat(TlsProbe.requiresClientCertificate(pod("node").getStatus().getPodIP(), 50002))
                .isTrue();
    }

    @Test
    @Order(570)
    @DisplayName("E4, E7 an annotation sets the log level of the sidecar")
    void logLevel() {
        cluster.annotate(LAB, "nodeapp", Map.of("dapr.io/log-level", "debug"));

        Pod node = cluster.awaitReady(LAB, "app", "node", 1, "2/2").get(0);

        assertThat(Sidecars.of(node).getArgs()).containsSequence("--log-level", "debug");
        assertThat(Sidecars.log(cluster, node)).contains("level=debug");
    }

    @Test
    @Order(580)
    @DisplayName("E8 an annotation sets the image of the sidecar, and the chart sets its pull policy")
    void image() {
        // Both differ from the defaults.
        String image = TestSettings.registry() + "/daprd:" + TestSettings.nextTag();
        String policy = TestSettings.pullPolicy().equals("Never") ? "IfNotPresent" : "Never";
        cluster.annotate(LAB, "nodeapp", Map.of("dapr.io/sidecar-image", image));
        assertThat(Sidecars.of(cluster.awaitReady(LAB, "app", "node", 1, "2/2").get(0))
                        .getImage())
                .isEqualTo(image);

        assertThat(ControlPlane.upgrade(
                        TestSettings.registry(),
                        TestSettings.tag(),
                        "dapr_sidecar_injector.sidecarImagePullPolicy=" + policy))
                .satisfies(ControlPlane::hasSucceeded);
        cluster.awaitReady(SYSTEM, "app", "dapr-sidecar-injector", 1, "1/1");
        // For some seconds the API server still calls the previous injector.
        eventually().untilAsserted(() -> {
            cluster.client().pods().inNamespace(LAB).withLabel("app", "python").delete();
            Pod python = cluster.awaitReady(LAB, "app", "python", 1, "2/2").get(0);
            assertThat(Sidecars.of(python).getImagePullPolicy()).isEqualTo(policy);
            assertThat(Sidecars.of(python).getImage()).endsWith(":" + TestSettings.tag());
        });
    }

    // --- F. Clean up

    @Test
    @Order(610)
    @DisplayName("F uninstall -k --all removes all resources, and new pods start without a sidecar")
    void uninstall() {
        assertThat(Cli.inlay("uninstall", "-k", "--all")).satisfies(ControlPlane::hasSucceeded);
        eventually()
                .until(() -> cluster.client()
                        .pods()
                        .inNamespace(SYSTEM)
                        .list()
                        .getItems()
                        .isEmpty());
        assertThat(ControlPlane.installedResources(cluster)).isEmpty();

        cluster.client().pods().inNamespace(LAB).withLabel("app", "node").delete();
        cluster.awaitReady(LAB, "app", "node", 1, "1/1");
    }

    private static void awaitNextOrder() {
        int logLength = cluster.log(pod("node"), "node").length();
        eventually()
                .untilAsserted(() -> assertThat(cluster.log(pod("node"), "node").substring(logLength))
                        .contains("Successfully persisted state"));
    }

    private static int saveThroughSidecar() {
        return Http.post(cluster, pod("node"), 3500, "/v1.0/state/statestore", "[{\"key\":\"probe\",\"value\":1}]")
                .statusCode();
    }

    private static Pod pod(String app) {
        return cluster.pod(LAB, app);
    }

    private static Pod podOtherThan(Pod excluded) {
        return cluster.pods(LAB, "app", "node").stream()
                .filter(pod -> !pod.getMetadata()
                        .getName()
                        .equals(excluded.getMetadata().getName()))
                .findFirst()
                .orElseThrow();
    }

    private static void applyStateStore(String host) {
        cluster.apply(LAB, Cluster.manifest("statestore.yaml", Map.of("host", host)));
    }
}
