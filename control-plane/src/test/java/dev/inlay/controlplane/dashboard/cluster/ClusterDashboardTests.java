package dev.inlay.controlplane.dashboard.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.dashboard.PageServer;
import dev.inlay.controlplane.dashboard.instance.HttpTransport;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/**
 * The dashboard of a cluster with the application {@code orders} in two namespaces. Alice may see the namespace {@code shop},
 * the administrator both.
 */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class ClusterDashboardTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String ALICE = "alice";
    private static final String ADMIN = "admin";

    private static final String CONTROL_PLANE = """
            {"kind":"PodList","apiVersion":"v1","metadata":{},"items":[
              {"metadata":{"name":"dapr-sentry-1","creationTimestamp":"2026-01-01T00:00:00Z",
                 "annotations":{"dapr.io/control-plane":"sentry"}},
               "spec":{"containers":[{"image":"registry:5000/control-plane:1.2"}]},
               "status":{"conditions":[{"type":"Ready","status":"True"}]}}]}""";

    private final ObjectMapper json = new ObjectMapper();
    private final LoopResources loops = LoopResources.create("test");
    private DisposableServer cluster;
    private DisposableServer dashboard;
    private KubernetesClient client;
    private ClusterPlatform platform;

    private record Reply(int status, String body, String location, List<String> cookies) {}

    @BeforeEach
    void start() {
        cluster = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle(this::answerAsCluster)
                .bindNow();
        client = new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(io.fabric8.kubernetes.client.Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + cluster.port())
                        .withOauthToken("the dashboard's own")
                        .build())
                .build();
        TimeSource time = TimeSource.system();
        String issuer = "http://127.0.0.1:" + cluster.port();
        platform = new ClusterPlatform(
                client,
                "dapr-system",
                "",
                new OpenIdProvider(new OpenIdProvider.Settings(issuer, "dashboard", "", "openid"), loops, time),
                time);
        platform.start();
        await().atMost(LIMIT).until(() -> platform.instances().size() == 2);
        RuntimeApi api = new RuntimeApi(new HttpTransport(loops, time, ""));
        Fleet fleet = new Fleet(platform::instances, api, time);
        fleet.refresh().block(LIMIT);
        dashboard = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .route(
                        new PageServer(Dashboard.routes(fleet, api, new TraceStore(1000), time), platform.access())
                                ::addTo)
                .bindNow();
    }

    @AfterEach
    void stop() {
        dashboard.disposeNow(Duration.ofMinutes(1));
        platform.close();
        client.close();
        cluster.disposeNow(Duration.ofMinutes(1));
        loops.dispose();
    }

    private Mono<Void> answerAsCluster(HttpServerRequest request, HttpServerResponse response) {
        String user = request.requestHeaders().get("Authorization", "").replace("Bearer ", "");
        return request.receive()
                .aggregate()
                .asString()
                .defaultIfEmpty("")
                .flatMap(body -> answer(request.uri(), user, body, response));
    }

    private Mono<Void> answer(String uri, String user, String body, HttpServerResponse response) {
        if (uri.startsWith("/api/v1/pods")) {
            return uri.contains("watch=true")
                    ? response.sendHeaders().then(Mono.never()).then()
                    : json(response, """
                            {"kind":"PodList","apiVersion":"v1","metadata":{"resourceVersion":"1"},"items":[%s,%s]}""".formatted(pod("bank"), pod("shop")));
        }
        if (uri.endsWith("/openid-configuration")) {
            return json(response, """
                    {"authorization_endpoint":"http://provider/begin","token_endpoint":"http://127.0.0.1:%d/token"}""".formatted(cluster.port()));
        }
        if (uri.endsWith("/token")) {
            boolean isComplete = body.contains("code=c1&") && body.contains("code_verifier=");
            return json(response, "{\"id_token\":\"" + (isComplete ? ALICE : "") + "\"}");
        }
        if (!List.of(ALICE, ADMIN).contains(user)) {
            return response.status(401).send();
        }
        if (uri.endsWith("/selfsubjectreviews")) {
            return json(response, "{\"status\":{\"userInfo\":{\"username\":\"" + user + "\"}}}");
        }
        if (uri.endsWith("/selfsubjectaccessreviews")) {
            boolean isAllowed = user.equals(ADMIN) || body.contains("\"namespace\":\"shop\"");
            return json(response, "{\"status\":{\"allowed\":" + isAllowed + "}}");
        }
        if (uri.endsWith("/namespaces/dapr-system/pods")) {
            return user.equals(ADMIN)
                    ? json(response, CONTROL_PLANE)
                    : response.status(403).send();
        }
        return uri.contains("/log?")
                ? json(response, "2026-01-01T00:00:00Z read by " + user + "\n")
                : response.sendNotFound();
    }

    private static Mono<Void> json(HttpServerResponse response, String text) {
        return response.header("Content-Type", "application/json")
                .sendString(Mono.just(text), StandardCharsets.UTF_8)
                .then();
    }

    private static String pod(String namespace) {
        return """
                {"metadata":{"name":"orders-1","namespace":"%s","resourceVersion":"1","uid":"%1$s",
                  "labels":{"dapr.io/sidecar-injected":"true","dapr.io/app-id":"orders"},
                  "annotations":{"dapr.io/enabled":"true"}},
                 "spec":{"containers":[{"name":"daprd"},{"name":"app"}]},
                 "status":{"phase":"Running","podIP":"127.0.0.1","startTime":"2026-01-01T00:00:00Z"}}""".formatted(namespace);
    }

    private Reply send(HttpMethod method, String path, Map<String, String> headers, String body) {
        Reply reply = HttpClient.create()
                .headers(all -> headers.forEach(all::set))
                .request(method)
                .uri("http://127.0.0.1:" + dashboard.port() + path)
                .send(ByteBufFlux.fromString(Mono.just(body)))
                .responseSingle((response, content) -> content.asString()
                        .defaultIfEmpty("")
                        .map(text -> new Reply(
                                response.status().code(),
                                text,
                                response.responseHeaders().get("Location", ""),
                                response.responseHeaders().getAll("Set-Cookie"))))
                .block(LIMIT);
        assertThat(reply).isNotNull();
        return reply;
    }

    private Reply get(String path, String token) {
        return send(HttpMethod.GET, path, Map.of("Authorization", "Bearer " + token), "");
    }

    private List<String> applications(String path, String token) throws IOException {
        JsonNode page = json.readTree(get(path, token).body());
        return page.path("applications").findValuesAsText("id");
    }

    private String cookie(Reply login) {
        assertThat(login.status()).as(login.body()).isEqualTo(303);
        return firstCookie(login);
    }

    private static String firstCookie(Reply reply) {
        return reply.cookies().get(0).split(";", 2)[0];
    }

    @Test
    void everyoneSeesTheNamespacesWhosePodsTheyMayList() throws IOException {
        assertThat(applications("/overview?format=json", ALICE)).containsExactly("orders");
        assertThat(get("/overview?namespace=bank", ALICE).status()).isEqualTo(403);
        assertThat(applications("/overview?format=json&namespace=bank", ADMIN)).containsExactly("orders");
    }

    @Test
    void theControlPlaneIsForThoseWhoMaySeeItsPods() throws IOException {
        assertThat(json.readTree(get("/control-plane?format=json", ADMIN).body())
                        .at("/services/0")
                        .toString())
                .startsWith("{\"role\":\"sentry\",\"pod\":\"dapr-sentry-1\"")
                .contains("\"version\":\"1.2\"");
        assertThat(get("/control-plane", ADMIN).body()).contains("dapr-sentry-1", "class=\"state ready\"");
        assertThat(get("/control-plane", ALICE).body()).contains("You may not see the pods of dapr-system");
    }

    @Test
    void applicationsWithTheSameIdAreToldApart() throws IOException {
        assertThat(applications("/overview?format=json", ADMIN)).containsExactly("orders.bank", "orders.shop");
        assertThat(get("/applications/orders.shop", ADMIN).status()).isEqualTo(200);
    }

    @Test
    void logsAreReadWithTheRightsOfTheViewer() throws IOException {
        JsonNode lines = json.readTree(get("/logs?format=json", ALICE).body()).path("lines");

        assertThat(lines.findValuesAsText("message")).containsExactly("read by alice");
    }

    @Test
    void whoHasNoValidTokenSeesNothing() {
        Reply page = send(HttpMethod.GET, "/overview", Map.of(), "");

        assertThat(page.status()).isEqualTo(401);
        assertThat(page.body()).contains("name=\"token\"").doesNotContain("orders");
        assertThat(get("/overview", "eve").status()).isEqualTo(401);
        assertThat(send(HttpMethod.POST, "/login", Map.of(), "token=eve").status())
                .isEqualTo(401);
    }

    @Test
    void aPasswordForTheIngressIsNoToken() {
        Map<String, String> password = Map.of("Authorization", "Basic YTpi");
        String cookie = cookie(send(HttpMethod.POST, "/login", password, "token=" + ALICE));

        assertThat(send(HttpMethod.GET, "/overview", password, "").status()).isEqualTo(401);
        assertThat(send(HttpMethod.GET, "/overview", Map.of("Authorization", "Basic YTpi", "Cookie", cookie), "")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void nobodyIsSignedInByAnotherSite() {
        assertThat(send(HttpMethod.POST, "/login", Map.of("Sec-Fetch-Site", "cross-site"), "token=" + ALICE)
                        .status())
                .isEqualTo(403);
    }

    @Test
    void theCookieIsNotSentWithoutTlsIfTheBrowserHasUsedIt() {
        Reply login = send(HttpMethod.POST, "/login", Map.of("X-Forwarded-Proto", "https"), "token=" + ALICE);

        assertThat(login.cookies()).singleElement().asString().endsWith("; Secure");
    }

    @Test
    void aBrowserGetsACookieForTheToken() {
        String cookie = cookie(send(HttpMethod.POST, "/login", Map.of(), "token=" + ALICE));

        Reply page = send(HttpMethod.GET, "/overview", Map.of("Cookie", cookie), "");

        assertThat(cookie).doesNotContain(ALICE);
        assertThat(page.status()).isEqualTo(200);
        assertThat(page.body()).contains("<option value=\"shop\">shop</option>").doesNotContain("bank");
    }

    @Test
    void theSelectedNamespaceStaysFromPageToPage() {
        String login = cookie(send(HttpMethod.POST, "/login", Map.of(), "token=" + ADMIN));
        String selection = firstCookie(send(HttpMethod.GET, "/overview?namespace=shop", Map.of("Cookie", login), ""));

        Reply next = send(HttpMethod.GET, "/logs?text=a", Map.of("Cookie", login + "; " + selection), "");

        assertThat(next.location()).isEqualTo("/logs?text=a&namespace=shop");
    }

    @Test
    void peopleCanSignInWithTheProviderThatTheClusterTrusts() {
        Reply begin = send(HttpMethod.GET, "/login?provider", Map.of(), "");
        String state = begin.location().replaceAll(".*[?&]state=([^&]*).*", "$1");
        String end = "/login?code=c1&state=" + state;

        assertThat(begin.location()).startsWith("http://provider/begin?").contains("code_challenge_method=S256");
        assertThat(send(HttpMethod.GET, end, Map.of(), "").status())
                .as("a login that another browser has begun")
                .isEqualTo(400);
        String cookie = cookie(send(HttpMethod.GET, end, Map.of("Cookie", cookie(begin)), ""));
        assertThat(send(HttpMethod.GET, "/overview", Map.of("Cookie", cookie), "")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aLoginWithoutCodeOrWithoutIdTokenIsRefused() {
        Reply begin = send(HttpMethod.GET, "/login?provider", Map.of(), "");
        Map<String, String> headers = Map.of("Cookie", cookie(begin));

        assertThat(send(HttpMethod.GET, callback(begin).replace("code=c1", "code="), headers, "")
                        .status())
                .isEqualTo(400);
        assertThat(send(HttpMethod.GET, callback(begin).replace("code=c1", "code=other"), headers, "")
                        .body())
                .contains("no id token");
    }

    @Test
    void aLinkOfTheCommandLineSignsABrowserInOnce() {
        Reply link = send(HttpMethod.POST, "/login", Map.of("Authorization", "Bearer " + ALICE), "");

        assertThat(send(HttpMethod.POST, "/login", Map.of("Authorization", "Bearer eve"), "")
                        .status())
                .isEqualTo(401);
        assertThat(link.location()).startsWith("/login?t=").doesNotContain(ALICE);
        assertThat(cookie(send(HttpMethod.GET, link.location(), Map.of(), ""))).isNotEmpty();
        assertThat(send(HttpMethod.GET, link.location(), Map.of(), "").status()).isEqualTo(401);
    }

    /** What browsers send if someone else may have caused the request. Without TLS, only localhost gets Fetch Metadata. */
    static List<Map<String, String>> requestsOfOthers() {
        return List.of(
                Map.of("Sec-Fetch-Site", "cross-site"),
                Map.of("Sec-Fetch-Site", "same-site"),
                Map.of("Sec-Fetch-Site", "none", "Sec-Purpose", "prefetch"),
                Map.of("Sec-Fetch-Site", "none", "Host", "dapr.example.com"),
                Map.of("Origin", "http://127.0.0.1:1"),
                Map.of("Origin", "null"),
                Map.of("Referer", "http://other.example/"),
                Map.of("User-Agent", "Mozilla/5.0"));
    }

    private String linkOf(String token) {
        return send(HttpMethod.POST, "/login", Map.of("Authorization", "Bearer " + token), "")
                .location();
    }

    /** Submits the form of a page that asks whether to sign in as a user. */
    private Reply confirm(Reply question, String user) {
        assertThat(question.status()).isEqualTo(403);
        assertThat(question.cookies()).isEmpty();
        assertThat(question.body()).contains("Sign in as " + user);
        String secret = question.body().replaceAll("(?s).*name=\"t\" value=\"([^\"]*).*", "$1");
        return send(HttpMethod.POST, "/login", Map.of("Sec-Fetch-Site", "same-origin"), "t=" + secret);
    }

    private void assertSignedIn(Reply login, String user) {
        assertThat(send(HttpMethod.GET, "/overview", Map.of("Cookie", cookie(login)), "")
                        .body())
                .contains("Signed in as " + user);
    }

    @ParameterizedTest
    @MethodSource("requestsOfOthers")
    void aLinkThatSomeoneElseMayHaveSentMustBeConfirmed(Map<String, String> headers) {
        String link = linkOf(ALICE);

        Reply posted = send(HttpMethod.POST, "/login", headers, link.substring("/login?".length()));
        Reply opened = send(HttpMethod.GET, link, headers, "");

        assertThat(posted.cookies()).isEmpty();
        assertSignedIn(confirm(opened, ALICE), ALICE);
        assertThat(send(HttpMethod.GET, link, Map.of(), "").status()).isEqualTo(401);
    }

    @Test
    void aLinkFromTheTerminalNeedsNoConfirmationUnlessItChangesTheUser() {
        String cookie = cookie(send(HttpMethod.GET, linkOf(ALICE), Map.of("Sec-Fetch-Site", "none"), ""));
        Map<String, String> signedIn = Map.of("Sec-Fetch-Site", "none", "Cookie", cookie);

        assertSignedIn(send(HttpMethod.GET, linkOf(ALICE), signedIn, ""), ALICE);
        assertSignedIn(confirm(send(HttpMethod.GET, linkOf(ADMIN), signedIn, ""), ADMIN), ADMIN);
    }

    @ParameterizedTest
    @MethodSource("requestsOfOthers")
    void aTokenIsTakenFromTheOwnFormOnly(Map<String, String> headers) {
        assertThat(List.of(
                        send(HttpMethod.POST, "/login", headers, "token=" + ALICE),
                        send(HttpMethod.GET, "/login?token=" + ALICE, headers, "")))
                .allSatisfy(reply -> {
                    assertThat(reply.status()).isEqualTo(403);
                    assertThat(reply.cookies()).isEmpty();
                });
    }

    @Test
    void theOwnFormIsRecognizedWithoutFetchMetadata() {
        Map<String, String> headers =
                Map.of("Host", "dapr.example.com", "Origin", "http://dapr.example.com", "User-Agent", "Mozilla/5.0");

        assertSignedIn(send(HttpMethod.POST, "/login", headers, "token=" + ALICE), ALICE);
    }

    private static String callback(Reply begin) {
        return "/login?code=c1&state=" + begin.location().replaceAll(".*[?&]state=([^&]*).*", "$1");
    }

    @Test
    void withoutTlsTheProvidersAnswerMustBeConfirmedSinceAnotherPortCanSetTheCookie() {
        Reply begin = send(HttpMethod.GET, "/login?provider", Map.of(), "");

        Reply end = send(
                HttpMethod.GET, callback(begin), Map.of("Cookie", cookie(begin), "Sec-Fetch-Site", "same-site"), "");

        assertSignedIn(confirm(end, ALICE), ALICE);
    }

    private Reply getWithTls(String path, String cookie) {
        return send(
                HttpMethod.GET,
                path,
                Map.of("X-Forwarded-Proto", "https", "Sec-Fetch-Site", "cross-site", "Cookie", cookie),
                "");
    }

    @Test
    void withTlsOnlyCookiesCountThatAnotherSubdomainCannotSet() {
        Reply begin = getWithTls("/login?provider", "");

        assertThat(getWithTls(callback(begin), cookie(begin).replace("__Host-", ""))
                        .status())
                .isEqualTo(400);
        String session = cookie(getWithTls(callback(begin), cookie(begin)));
        assertThat(getWithTls("/overview", session).status()).isEqualTo(200);
        assertThat(getWithTls("/overview", session.replace("__Host-", "")).status())
                .isEqualTo(401);
    }

    @Test
    void aSessionThatAnotherPortHasPlantedIsNotUsedUnnoticed() {
        String own = cookie(send(HttpMethod.POST, "/login", Map.of(), "token=" + ADMIN));
        String planted = cookie(send(HttpMethod.POST, "/login", Map.of(), "token=" + ALICE));

        Reply both = send(HttpMethod.GET, "/overview", Map.of("Cookie", planted + "; " + own), "");
        Reply sent = send(HttpMethod.GET, "/overview", Map.of("Cookie", planted, "Sec-Fetch-Site", "same-site"), "");

        assertThat(both.status()).isEqualTo(400);
        assertThat(sent.status()).isEqualTo(403);
        assertThat(sent.body()).contains("Continue as alice").doesNotContain("orders");
    }

    @Test
    void withoutFetchMetadataOnlyTheDashboardsOwnPagesUseASessionUnasked() {
        String planted = cookie(send(HttpMethod.POST, "/login", Map.of(), "token=" + ALICE));

        assertThat(overviewInBrowser(planted, "")).isEqualTo(403);
        assertThat(overviewInBrowser(planted, "http://dapr.example.com.other.example/"))
                .isEqualTo(403);
        assertThat(overviewInBrowser(planted, "http://dapr.example.com/logs")).isEqualTo(200);
    }

    private int overviewInBrowser(String cookie, String referer) {
        Map<String, String> headers =
                Map.of("Cookie", cookie, "Host", "dapr.example.com", "User-Agent", "Mozilla/5.0", "Referer", referer);
        return send(HttpMethod.GET, "/overview", headers, "").status();
    }
}
