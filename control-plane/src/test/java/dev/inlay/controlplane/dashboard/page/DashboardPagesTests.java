package dev.inlay.controlplane.dashboard.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.dashboard.PageServer;
import dev.inlay.controlplane.dashboard.instance.HttpTransport;
import dev.inlay.controlplane.dashboard.instance.LocalRuns;
import dev.inlay.controlplane.dashboard.instance.RunRequests;
import dev.inlay.controlplane.dashboard.log.LogFollower;
import dev.inlay.controlplane.dashboard.log.LogStore;
import dev.inlay.controlplane.dashboard.manifest.LocalManifests;
import dev.inlay.controlplane.dashboard.trace.SpanReceiver;
import dev.inlay.controlplane.dashboard.viewer.LocalAccess;
import dev.inlay.controlplane.dashboard.viewer.LocalViewer;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.LocalProcess;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.Reservation;
import dev.inlay.time.TimeSource;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;

/** The pages with one application, whose names, values and log lines try to be HTML. */
@SuppressWarnings("NullAway.Init")
class DashboardPagesTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String EVIL = HostileRuntime.TEXT;
    private static final String TOKEN = "secret";
    private static final Map<String, String> ALLOWED = Map.of("Authorization", "Bearer " + TOKEN);

    @TempDir
    Path folder;

    private final ObjectMapper json = new ObjectMapper();
    private HostileRuntime runtime;
    private DisposableServer dashboard;
    private Fleet fleet;

    private record Reply(int status, String body, String location, String cookie) {}

    @BeforeEach
    void start() throws IOException {
        runtime = new HostileRuntime();
        Path log = Files.writeString(folder.resolve("app.log"), EVIL + "\n");
        Instance instance = new Instance(
                "",
                EVIL,
                "1",
                Instant.now(),
                "127.0.0.1",
                0,
                runtime.port(),
                runtime.port(),
                new LocalProcess(
                        "test", "/", List.of("java"), log, List.of(HostileRuntime.manifests(folder)), List.of()));
        TimeSource time = TimeSource.system();
        RuntimeApi api = new RuntimeApi(new HttpTransport(LoopResources.create("test"), time, ""));
        fleet = new Fleet(() -> List.of(instance), api, time);
        LogStore logs = new LogStore(1 << 20);
        new LogFollower(logs, time).read(Map.of(log, EVIL));
        TraceStore traces = new TraceStore(1 << 20);
        PageServer pages =
                new PageServer(Dashboard.routes(fleet, api, traces, time), new LocalAccess(viewer(logs), TOKEN, 1));
        SpanReceiver spans = new SpanReceiver(traces, sender -> "");
        dashboard = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .route(routes -> {
                    spans.addTo(routes);
                    pages.addTo(routes);
                })
                .bindNow();
        fleet.refresh().block(LIMIT);
        fleet.refresh().block(LIMIT);
    }

    private LocalViewer viewer(LogStore logs) {
        return new LocalViewer(
                logs, new LocalManifests(TimeSource.system()), new RunRequests(new LocalRuns(folder, process -> true)));
    }

    @AfterEach
    void stop() {
        dashboard.disposeNow(Duration.ofMinutes(1));
        runtime.close();
    }

    private Reply send(HttpMethod method, String path, Map<String, String> headers, String body) {
        Reply reply = HttpClient.create()
                .headers(all -> headers.forEach(all::set))
                .request(method)
                .uri("http://127.0.0.1:" + dashboard.port() + path)
                .send(body.isEmpty() ? Mono.empty() : ByteBufFlux.fromString(Mono.just(body)))
                .responseSingle((response, content) -> content.asString()
                        .defaultIfEmpty("")
                        .map(text -> new Reply(
                                response.status().code(),
                                text,
                                response.responseHeaders().get("Location", ""),
                                response.responseHeaders().get("Set-Cookie", ""))))
                .block(LIMIT);
        assertThat(reply).isNotNull();
        return reply;
    }

    private Reply get(String path) {
        return send(HttpMethod.GET, path, ALLOWED, "");
    }

    @Test
    void aBindingIsShownWithItsDirectionsOperationsAndDeliveries() {
        assertThat(get("/components").body()).contains("bindings.kafka", "input and output");
        assertThat(get("/components/queue").body())
                .contains("bindings.kafka v1 · input and output", "events delivered to it", "<h2>Operations")
                .doesNotContain(EVIL);
        assertThat(get("/overview").body()).contains("input binding", "fails to handle queue");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/overview",
                "/applications/EVIL",
                "/components",
                "/components/EVIL",
                "/actors?app=EVIL&actor=EVIL",
                "/state?key=EVIL",
                "/topics",
                "/actors",
                "/jobs",
                "/jobs?view=waiting&text=EVIL",
                "/jobs?view=all&text=EVIL",
                "/jobs?view=retrying",
                "/job-run?name=EVIL&failure=7a",
                "/jobs?view=running",
                "/jobs?view=failed",
                "/job?name=EVIL",
                "/job-run?name=EVIL&id=1",
                "/queues",
                "/traces",
                "/traces/1",
                "/logs",
                "/search?text=img"
            })
    void textOfApplicationsIsNeverHtml(String address) {
        send(HttpMethod.POST, "/api/v2/spans", Map.of(), """
            [{"traceId":"1","id":"1","name":"%s","localEndpoint":{"serviceName":"%1$s"},"tags":{"%1$s":"%1$s"}}]\
            """.formatted(EVIL));

        Reply page = get(address.replace("EVIL", encoded(EVIL)));

        assertThat(page.status()).as(page.body()).isEqualTo(200);
        assertThat(page.body()).contains("&lt;img src=x").doesNotContain("<img src=x", "cannot be listed");
    }

    @Test
    void thePageAndItsJsonSayTheSame() throws IOException {
        JsonNode overview = json.readTree(get("/overview?format=json").body());

        assertThat(overview.at("/applications/0/id").asText()).isEqualTo(EVIL);
        assertThat(overview.at("/applications/0/health").asText()).isEqualTo("READY");
        assertThat(overview.at("/graph/nodes")).hasSize(4);
        assertThat(overview.at("/problems/0/text").asText()).startsWith("5 of 5 calls");
        assertThat(get("/overview").body()).contains("5 of 5 calls");
    }

    @Test
    void aComponentThatAnApplicationCannotUseStandsFirstWithTheReason() throws IOException {
        JsonNode page = json.readTree(get("/components?format=json").body());

        assertThat(page.at("/problems/0/title").asText()).endsWith(" cannot use broken");
        assertThat(page.at("/problems/0/text").asText()).isEqualTo(EVIL + " refuses");
        assertThat(page.at("/components/0/name").asText()).isEqualTo("broken");
        assertThat(page.at("/components/1/name").asText()).isEqualTo(EVIL);
        assertThat(page.at("/components/1/failures").asInt()).isEqualTo(5);
        assertThat(page.at("/others/0/type").asText()).isEqualTo("Resiliency");
    }

    @Test
    void aComponentIsShownWithItsManifestButWithoutSecrets() {
        String page = get("/components/" + encoded(EVIL)).body();

        assertThat(page).contains("state.sqlite", "all.yaml", "name: password").doesNotContain("hunter2");
        assertThat(get("/components/policies").body()).contains("kind: Resiliency");
        assertThat(get("/components/none").status()).isEqualTo(404);
    }

    @Test
    void anApplicationIsShownWithItsPoliciesAndJobs() throws IOException {
        JsonNode page = json.readTree(
                get("/applications/" + encoded(EVIL) + "?format=json").body());

        assertThat(page.at("/policies/0/breaker").asText()).isEqualTo("open");
        assertThat(page.at("/policies/0/retries").asInt()).isEqualTo(5);
        assertThat(page.at("/jobs/0/next").asText()).isEqualTo("2030-01-31T08:00:00Z");
        assertThat(page.at("/jobs/1/next").asText()).as("from the schedule").contains("-01-01T");
        assertThat(page.at("/problems/0/title").asText()).endsWith(" cannot use broken");
    }

    @Test
    void stuckTurnsAreShownWithTheirActors() throws IOException {
        JsonNode page =
                json.readTree(get("/actors?format=json&app=" + encoded(EVIL)).body());

        assertThat(page.at("/types/0/stuck").asInt()).isEqualTo(1);
        assertThat(page.at("/stuck/0/id").asText()).isEqualTo(EVIL);
        assertThat(get("/actors?app=" + encoded(EVIL)).body()).contains("Stuck turns", "45 s");
    }

    @Test
    void anActorIsShownWithItsStateAndReminders() throws IOException {
        JsonNode page = json.readTree(get("/actors?format=json&app=" + encoded(EVIL) + "&actor=" + encoded(EVIL))
                .body());

        assertThat(page.at("/ids/0").asText()).isEqualTo(EVIL);
        assertThat(page.at("/state/0/key").asText()).isEqualTo(EVIL);
        assertThat(page.at("/state/0/text").asText()).contains("\"note\"");
        assertThat(page.at("/reminders/0/period").asText()).isEqualTo("1h");
    }

    @Test
    void aTopicIsShownWithWhatWaitsAndItsDeadLetters() throws IOException {
        JsonNode page = json.readTree(get("/topics?format=json").body());

        JsonNode topic = page.at("/topics/0");
        assertThat(topic.path("name").asText()).isEqualTo(EVIL);
        assertThat(topic.at("/publishers/0").asText()).isEqualTo(EVIL);
        assertThat(topic.path("publishedPerSecond").asDouble()).isPositive();
        assertThat(topic.at("/subscribers/0/waiting").asInt()).isEqualTo(7);
        assertThat(topic.at("/subscribers/0/rejected").asInt()).isEqualTo(5);
        assertThat(page.at("/deadLetters/0/count").asInt()).isEqualTo(2);
        assertThat(page.at("/deadLetters/0/events/0/data").asText()).contains("\"a\"");
        assertThat(page.at("/deadLetters/0/events/1/data").asText()).isEqualTo("AQI=");
    }

    @Test
    void formsForDeadLettersDoNotChangeWhileSomebodyUsesThem() {
        assertThat(get("/components").body()).contains("data-live");
        assertThat(get("/topics").body()).contains("Discard all").doesNotContain("data-live");
    }

    @Test
    void deadLettersArePublishedAgainOrDiscarded() {
        String form = "app=" + encoded(EVIL) + "&pubsub=p&topic=a/b&token=" + formToken();

        Reply replay = send(HttpMethod.POST, "/topics", ALLOWED, form + "&action=replay");
        assertThat(replay.location()).as(replay.body()).isEqualTo("/topics");
        assertThat(runtime.changes).containsExactly("POST /v1.0-alpha1/dead-letters/p/a%2Fb");

        send(HttpMethod.POST, "/topics", ALLOWED, form + "&action=discard");
        assertThat(runtime.changes).endsWith("DELETE /v1.0-alpha1/dead-letters/p/a%2Fb");
        assertThat(send(HttpMethod.POST, "/topics", ALLOWED, "app=none&token=" + formToken())
                        .body())
                .contains("&#39;none&#39; is not running");
    }

    @Test
    void failedTriggersAreRetriedOrDiscarded() {
        String page = "/applications/" + encoded(EVIL);
        assertThat(get(page).body()).contains("value=\"5f0c\"", "Retry all 2").doesNotContain(EVIL);
        String form = "app=" + encoded(EVIL) + "&token=" + formToken();

        Reply retry = send(HttpMethod.POST, "/jobs", ALLOWED, form + "&item=5f0c&action=retry");
        send(HttpMethod.POST, "/jobs", ALLOWED, form + "&all=true&action=discard");
        Reply unknown = send(HttpMethod.POST, "/jobs", ALLOWED, form + "&all=true");

        assertThat(retry.location()).as(retry.body()).endsWith("&retried=1");
        assertThat(unknown.body()).contains("Nothing has changed");
        assertThat(runtime.changes)
                .containsExactly("POST /v1.0-alpha1/failed-triggers/5f0c", "DELETE /v1.0-alpha1/failed-triggers");
    }

    @Test
    void anApplicationThatHasEndedCanBeStartedAgain() throws IOException {
        Files.writeString(folder.resolve("7.json"), """
            {"pid": 7, "apps": [], "stopped": ["ended"]}\
            """);

        Reply page = get("/applications/ended");

        assertThat(page.status()).as(page.body()).isEqualTo(200);
        assertThat(page.body()).contains("action=\"/control\"");
    }

    @Test
    void anAddressWithWrongEncodingIsNamedAsSuch() {
        assertThat(get("/overview?text=%zz").status()).isEqualTo(400);
        assertThat(send(HttpMethod.GET, "/login?t=%zz", Map.of(), "").status()).isEqualTo(400);
    }

    @Test
    void whoIsNotLoggedInSeesNothing() {
        assertThat(send(HttpMethod.GET, "/overview", Map.of(), "").status()).isEqualTo(401);
        assertThat(send(HttpMethod.GET, "/overview", Map.of("Authorization", "Bearer wrong"), "")
                        .status())
                .isEqualTo(401);
        assertThat(send(HttpMethod.GET, "/login?t=wrong", Map.of(), "").cookie())
                .isEmpty();
        assertThat(send(
                                HttpMethod.GET,
                                "/overview",
                                Map.of("Host", "evil.example", "Authorization", "Bearer secret"),
                                "")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void theLinkLogsIn() {
        Reply login = send(HttpMethod.GET, "/login?t=" + TOKEN, Map.of(), "");

        assertThat(login.location()).isEqualTo("/overview");
        assertThat(login.cookie()).contains("HttpOnly").contains("SameSite=Lax").doesNotContain(TOKEN);
        String cookie = login.cookie().split(";")[0];
        assertThat(send(HttpMethod.GET, "/overview", Map.of("Cookie", "other=1; " + cookie), "")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void anotherSiteCanNeitherSignInNorOutWithoutTheToken() {
        Map<String, String> elsewhere = Map.of("Sec-Fetch-Site", "same-site");
        String own =
                send(HttpMethod.GET, "/login?t=" + TOKEN, Map.of(), "").cookie().split(";")[0];
        String planted = own.substring(0, own.indexOf('=')) + "=other";

        assertThat(send(HttpMethod.GET, "/login?t=other", elsewhere, "").cookie())
                .isEmpty();
        assertThat(send(HttpMethod.POST, "/login", elsewhere, "t=other").cookie())
                .isEmpty();
        assertThat(send(HttpMethod.GET, "/overview", Map.of("Cookie", planted), "")
                        .status())
                .isEqualTo(401);
        assertThat(send(HttpMethod.GET, "/overview", Map.of("Cookie", planted + "; " + own), "")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aValueIsChangedIfTheFormIsFromThePage() throws IOException {
        String form = "key=order&etag=7&value=" + encoded("{\"orderId\": 43}");

        assertThat(send(HttpMethod.POST, "/state", ALLOWED, form).status()).isEqualTo(403);
        assertThat(runtime.stored.get()).doesNotContain("43");

        Reply changed = send(HttpMethod.POST, "/state", ALLOWED, form + "&token=" + formToken());

        assertThat(changed.status()).as(changed.body()).isEqualTo(303);
        assertThat(changed.location()).startsWith("/state?").endsWith("key=order");
        JsonNode saved = json.readTree(runtime.stored.get()).path(0);
        assertThat(saved.path("value").path("orderId").asInt()).isEqualTo(43);
        assertThat(saved.path("etag").asText()).isEqualTo("7");
    }

    private String formToken() {
        return get("/state?key=order").body().replaceAll("(?s).*name=\"token\" value=\"(\\w+)\".*", "$1");
    }

    @Test
    void aNumberKeepsItsDigits() throws IOException {
        runtime.stored.set("{\"price\":12345678901234567.10}");
        String shown = json.readTree(get("/state?key=order&format=json").body())
                .at("/value/text")
                .asText();
        assertThat(shown).contains("12345678901234567.10");

        send(HttpMethod.POST, "/state", ALLOWED, "key=order&value=" + encoded(shown) + "&token=" + formToken());

        assertThat(runtime.stored.get()).contains("12345678901234567.10");
    }

    @Test
    void textThatOnlyBeginsWithJsonCannotBeEdited() throws IOException {
        runtime.stored.set("1 of 2");

        JsonNode value =
                json.readTree(get("/state?key=order&format=json").body()).path("value");

        assertThat(value.path("text").asText()).isEqualTo("1 of 2");
        assertThat(value.path("isEditable").asBoolean(true)).isFalse();
    }

    @Test
    void anEmptyFormDoesNotReplaceTheValue() {
        Reply reply = send(HttpMethod.POST, "/state", ALLOWED, "key=order&value=&token=" + formToken());

        assertThat(reply.status()).isEqualTo(409);
        assertThat(runtime.stored.get()).contains(EVIL);
    }

    /** Thymeleaf does not encode it in links, and need not. */
    @Test
    void aKeyCanContainAQuestionMark() {
        assertThat(get("/state?key=/orders?page").status()).isEqualTo(200);
    }

    @Test
    void whatDoesNotExistIsSaid() {
        Reply missing = get("/applications/none");

        assertThat(missing.status()).isEqualTo(404);
        assertThat(missing.body()).contains("No application &#39;none&#39; is running here");
    }

    @Test
    void aPageFollowsTheApplications() {
        assertThat(follow("/overview"))
                .startsWith("data: ")
                .contains("Overview")
                .doesNotContain("<html");
        assertThat(follow("/applications/ended")).contains("No application &#39;ended&#39; is running here");
    }

    private String follow(String path) {
        String event = HttpClient.create()
                .headers(all -> ALLOWED.forEach(all::set))
                .headers(all -> all.set("Accept", "text/event-stream"))
                .get()
                .uri("http://127.0.0.1:" + dashboard.port() + path)
                .responseContent()
                .asString()
                .scan(String::concat)
                .filter(text -> text.endsWith("\n\n"))
                .blockFirst(LIMIT);
        return String.valueOf(event);
    }

    @Test
    void aRequestWithTooManySpansIsRejected() {
        String span = "{\"traceId\":\"1\",\"id\":\"1\",\"name\":\"" + "n".repeat(5 << 20) + "\"}";

        assertThat(send(HttpMethod.POST, "/api/v2/spans", Map.of(), "[" + span + "]")
                        .body())
                .startsWith("the spans are too large");
    }

    @Test
    void spansAreRefusedWhileOtherRequestsHoldTheMemory() {
        Reservation others = MemoryBudget.PROCESS.reservation();
        others.force(MemoryBudget.PROCESS.limit() + 1);
        try {
            assertThat(send(HttpMethod.POST, "/api/v2/spans", Map.of(), "[]").status())
                    .isEqualTo(429);
        } finally {
            others.release();
        }

        assertThat(send(HttpMethod.POST, "/api/v2/spans", Map.of(), "[]").status())
                .isEqualTo(202);
    }

    @Test
    void webPagesCannotSendSpans() {
        assertThat(send(HttpMethod.POST, "/api/v2/spans", Map.of("Origin", "http://evil.example"), "[]")
                        .status())
                .isEqualTo(403);
        assertThat(send(HttpMethod.POST, "/api/v2/spans", Map.of(), "{broken").status())
                .isEqualTo(400);
    }

    @Test
    void theOverviewNamesFailedAndLateWork() {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(get("/overview").body())
                        .contains(
                                "2 failed jobs or reminders",
                                " is late",
                                "Backlog: 10,000+",
                                "2 dead letters",
                                "1 stuck actor")
                        .doesNotContain("Nothing needs you", "Not everything", EVIL));
    }

    @Test
    void anApplicationThatCannotBeAskedIsNotCalledHealthy() {
        runtime.isFailing = true;

        assertThat(get("/overview").body())
                .contains("Not everything could be checked")
                .doesNotContain("Nothing needs you");
    }

    @Test
    void aJobIsShownWithExactArgumentsAndTheYearOfItsTimes() {
        assertThat(get("/job?name=" + encoded(EVIL)).body()).contains("12345678901234567.10", " Jan 2020 ");
        assertThat(get("/jobs?view=waiting").body()).contains("page=a%26b");
        assertThat(List.of("", "..", "%00", "a".repeat(513)))
                .allMatch(name -> get("/job?name=" + name).status() == 404);
        assertThat(get("/job-run?name=a&id=2").status()).isEqualTo(404);
    }

    private Reply changeJobs(String fields) {
        return send(HttpMethod.POST, "/jobs", ALLOWED, "app=" + encoded(EVIL) + "&token=" + formToken() + "&" + fields);
    }

    @Test
    void aSelectionOfJobsIsChanged() {
        assertThat(changeJobs("action=pause&view=waiting&item0=a/b&item3=c").location())
                .contains("view=waiting");
        changeJobs("action=delete&item=c");
        changeJobs("action=retry&until=2030-01-31T08:00:03Z&cause=" + encoded("<img src=x …"));

        assertThat(runtime.changes)
                .containsExactly(
                        "POST /v1.0-alpha1/jobs/a%2Fb/pause",
                        "POST /v1.0-alpha1/jobs/c/pause",
                        "DELETE /v1.0-alpha1/jobs/c",
                        "POST /v1.0-alpha1/failed-triggers/5f0c");
    }

    @Test
    void anEmptySelectionDoesNotStandForAllJobs() {
        for (String fields : List.of(
                "action=discard",
                "action=discard&item=",
                "action=discard&item=.",
                "action=discard&cause=other",
                "action=discard&until=2030-01-31T08:00:02Z&cause=" + encoded("<img src=x …"),
                "item=a")) {
            assertThat(changeJobs(fields).body()).as(fields).contains("Nothing has changed");
        }
        assertThat(runtime.changes).isEmpty();
    }

    @Test
    void aChangeThatWouldHaveNoEffectIsRefused() {
        assertThat(changeJobs("action=delete&item=" + encoded(EVIL)).body()).contains("would restore it");
        assertThat(changeJobs("action=resume&item=" + encoded(EVIL)).body()).contains("Resume mail first");
        assertThat(runtime.changes).isEmpty();
    }

    @Test
    void aSemicolonInALinkBelongsToTheName() {
        assertThat(get("/job?name=a;b").body()).contains("<h1>a;b</h1>");
    }

    @Test
    void theRecurringJobOfAMethodIsListedOnceOnTheFirstPage() throws IOException {
        assertThat(json.readTree(get("/jobs?view=recurring&format=json").body()).at("/list/items"))
                .hasSize(1);
        assertThat(json.readTree(get("/jobs?view=recurring&format=json&page=a").body())
                        .at("/list/items"))
                .isEmpty();
    }
}
