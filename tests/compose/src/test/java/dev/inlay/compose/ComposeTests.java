package dev.inlay.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;

/** The commands of docs/containers.md. All tests share one project; those that stop containers come last. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@SuppressWarnings("NullAway.Init")
class ComposeTests {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final String LINK = "exec control-plane cat /tmp/link";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static ComposeProject compose;

    @RegisterExtension
    static final TestExecutionExceptionHandler LOGS = (test, error) -> {
        System.err.println(compose.run("logs --tail 60"));
        throw error;
    };

    @BeforeAll
    static void up(@TempDir Path folder) throws IOException {
        compose = new ComposeProject(folder);
        try {
            compose.run("up --build --wait");
        } catch (AssertionError e) {
            System.err.println(compose.run("logs --tail 60"));
            throw e;
        }
    }

    @AfterAll
    static void down() {
        compose.close();
    }

    private static void awaitThat(ThrowingRunnable assertions) {
        await().atMost(LIMIT).pollInterval(Duration.ofMillis(500)).untilAsserted(assertions);
    }

    private static void awaitLog(String service, String pattern) {
        awaitThat(() -> assertThat(compose.run("logs " + service)).containsPattern(pattern));
    }

    private static HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).timeout(LIMIT);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }

    private static JsonNode json(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = send(request);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body());
    }

    private static JsonNode get(String port, String path) throws Exception {
        return json(request(compose.url(port) + path));
    }

    private static long lastOrder() throws Exception {
        return get("ORDER_SERVICE_PORT", "/order").path("orderId").asLong();
    }

    /** Orders for a customer, and returns the total. */
    private static int order(String customer, int price) throws Exception {
        String url = compose.url("ORDER_SERVICE_PORT") + "/customers/" + customer + "/orders?price=" + price;
        return json(request(url).POST(BodyPublishers.noBody())).asInt();
    }

    private static String cookie() throws Exception {
        return send(request(compose.run(LINK)))
                .headers()
                .firstValue("Set-Cookie")
                .orElseThrow()
                .split(";", 2)[0];
    }

    private static JsonNode page(String cookie, String path) throws Exception {
        return json(request(compose.url("DASHBOARD_PORT") + path + (path.contains("?") ? '&' : '?') + "format=json")
                .header("Cookie", cookie));
    }

    private static String circuitBreaker() throws Exception {
        return get("CLIENT_SERVICE_PORT", "/actuator/circuitbreakers")
                .at("/circuitBreakers/order-service/state")
                .asText();
    }

    @Test
    void nothingOfOursIsPulledAndPortsAreForThisMachineOnly() throws IOException {
        JsonNode services = JSON.readTree(compose.run("config --format json")).path("services");

        assertThat(services)
                .filteredOn(service -> service.has("build"))
                .extracting(service -> service.path("pull_policy").asText())
                .containsExactly("never", "never", "never");
        assertThat(services.findParents("published"))
                .extracting(port -> port.path("host_ip").asText())
                .containsOnly("127.0.0.1");
    }

    @Test
    void theProgramsRunOnJava25WithoutWarningsOfTheJvm() {
        awaitLog("client-service", "Order \\d+ was stored");

        assertThat(compose.run("exec order-service java --version")).containsPattern("^\\S+ 25");
        assertThat(compose.run("logs order-service client-service control-plane"))
                .doesNotContain("restricted method", "enable-native-access", "sun.misc.Unsafe");
    }

    @Test
    void ordersAreStoredInRedisAndTheirEventsReachClientService() throws Exception {
        awaitLog("client-service", "Order \\d+ was stored");

        assertThat(lastOrder()).isPositive();
        assertThat(compose.run("exec redis redis-cli hget order-service||order data"))
                .matches("\\{\"orderId\":\\d+}");
        assertThat(get("ORDER_SERVICE_PORT", "/actuator/health")
                        .at("/components/redis/status")
                        .asText())
                .isEqualTo("UP");
    }

    @Test
    void dataIsWhereEarlierReleasesHaveLeftIt() throws Exception {
        order("dan", 3);

        assertThat(compose.run("config --volumes").lines()).contains("redis");
        assertThat(compose.run("exec redis redis-cli hget order-service||Customer||dan||state data"))
                .contains("3");
    }

    @Test
    void anActorCountsTheTotalAndIsRemindedByTheScheduler() throws Exception {
        assertThat(order("ann", 5)).isEqualTo(5);
        assertThat(order("ann", 5)).isEqualTo(10);

        awaitLog("order-service", "ann has ordered for 10 so far");
        assertThat(compose.run("exec order-service wget -qO- 127.0.0.1:3500/v1.0/metadata"))
                .contains("placement: connected", "control-plane:50006");
    }

    @Test
    void aWorkflowShipsAnOrderThatIsApproved() throws Exception {
        String checkout = compose.url("ORDER_SERVICE_PORT") + "/checkouts/42";
        for (String url : List.of(checkout + "?price=5", checkout + "/approval")) {
            assertThat(send(request(url).POST(BodyPublishers.noBody())).statusCode())
                    .isEqualTo(200);
        }

        awaitThat(() ->
                assertThat(json(request(checkout)).path("status").asText()).isEqualTo("COMPLETED"));
    }

    @Test
    void zipkinHasTracesThroughBothServices() {
        awaitThat(() -> assertThat(get("ZIPKIN_PORT", "/api/v2/traces?serviceName=client-service&limit=50"))
                .anySatisfy(trace -> {
                    assertThat(trace.findValuesAsText("serviceName")).contains("client-service", "order-service");
                    assertThat(trace.toString()).contains("neworder");
                }));
    }

    @Test
    void theDashboardNeedsItsLinkAndSaysHowToGetIt() throws Exception {
        HttpResponse<String> page = send(request(compose.url("DASHBOARD_PORT") + "/overview"));
        String link = compose.run(LINK);

        assertThat(page.statusCode()).isEqualTo(401);
        assertThat(page.body()).contains("docker compose " + LINK);
        assertThat(link).startsWith(compose.url("DASHBOARD_PORT"));
        assertThat(compose.run("logs")).doesNotContain(link.substring(link.indexOf('=') + 1));
    }

    @Test
    void theDashboardShowsCallsTracesStateActorsManifestsAndLogs() throws Exception {
        String cookie = cookie();
        order("eve", 1);

        awaitThat(() -> {
            JsonNode overview = page(cookie, "/overview");
            assertThat(overview.path("applications").findValuesAsText("health")).containsExactly("READY", "READY");
            assertThat(overview.at("/graph/lines").findValues("edge"))
                    .extracting(edge -> edge.path("from").asText() + " -> "
                            + edge.path("to").asText())
                    .contains("client-service -> order-service", "order-service -> statestore");
            assertThat(page(cookie, "/traces?text=neworder").path("traces").toString())
                    .contains("client-service", "order-service");
            assertThat(page(cookie, "/state?app=order-service&key=order").toString())
                    .contains("orderId");
            assertThat(page(cookie, "/actors?app=order-service").toString()).contains("Customer", "eve");
            assertThat(page(cookie, "/components/statestore").toString()).contains("outboxPublishTopic");
            assertThat(page(cookie, "/logs").path("lines").findValuesAsText("message"))
                    .anyMatch(line -> line.startsWith("Got a new order!"))
                    .anyMatch(line -> line.endsWith("was stored"));
        });
    }

    @Test
    @Order(Order.DEFAULT + 1)
    void theCircuitBreakerOpensWithoutOrderServiceAndEverythingSurvivesDownAndUp() throws Exception {
        awaitLog("client-service", "Order \\d+ was accepted");
        assertThat(circuitBreaker()).isEqualTo("CLOSED");
        assertThat(order("bob", 7)).isEqualTo(7);
        // The sample's own reminder is due once, which may be before the end.
        compose.run(
                "exec order-service wget -qO- --header Content-Type:application/json --post-data {\"period\":\"2s\"}"
                        + " 127.0.0.1:3500/v1.0/actors/Customer/bob/reminders/summary");
        long before = lastOrder();
        String link = compose.run(LINK);

        compose.run("stop order-service");
        awaitThat(() -> assertThat(circuitBreaker()).isEqualTo("OPEN"));
        compose.run("down");
        compose.run("up --wait");

        awaitLog("order-service", "bob has ordered for 7 so far");
        assertThat(order("bob", 1)).isEqualTo(8);
        awaitLog("client-service", "Order \\d+ was accepted");
        String first = compose.run("logs client-service").replaceAll("(?s).*?Order (\\d+) was accepted.*", "$1");
        assertThat(before).isPositive().isLessThan(Long.parseLong(first));
        assertThat(send(request(link)).statusCode())
                .as("the link of the first start")
                .isEqualTo(401);
    }
}
