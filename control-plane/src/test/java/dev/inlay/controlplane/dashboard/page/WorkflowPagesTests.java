package dev.inlay.controlplane.dashboard.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.dashboard.PageServer;
import dev.inlay.controlplane.dashboard.instance.HttpTransport;
import dev.inlay.controlplane.dashboard.instance.LocalRuns;
import dev.inlay.controlplane.dashboard.instance.RunRequests;
import dev.inlay.controlplane.dashboard.log.LogStore;
import dev.inlay.controlplane.dashboard.manifest.LocalManifests;
import dev.inlay.controlplane.dashboard.viewer.LocalAccess;
import dev.inlay.controlplane.dashboard.viewer.LocalViewer;
import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.time.TimeSource;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/** The pages of workflows, with the application shop, whose answers each test sets, and one whose API is off. */
@SuppressWarnings("NullAway.Init")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkflowPagesTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final String EVIL = HostileRuntime.TEXT;
    private static final String SEARCH = "/v1.0-alpha1/workflows";
    private static final String ONE = SEARCH + "/inlay/instances/a";
    private static final String PAGE = "/workflow?app=shop&id=a";
    private static final String TIMES = "'createdAt':'2027-01-02T10:00:00Z','updatedAt':'2027-01-02T10:01:00Z'";
    private static final String AT = "'timestamp':'2027-01-02T10:00:01Z'";

    private final ObjectMapper json = new ObjectMapper();
    private final LoopResources loops = LoopResources.create("workflows", 1, true);

    /** The status and the body, by the path. Single quotes stand for double ones. */
    private final Map<String, String> answers = new ConcurrentHashMap<>();

    private final List<String> reads = new CopyOnWriteArrayList<>();
    private final List<String> changes = new CopyOnWriteArrayList<>();
    private DisposableServer runtime;
    private DisposableServer dashboard;
    private String token;

    private record Reply(int status, String body, String location) {}

    @BeforeAll
    void start(@TempDir Path folder) {
        runtime = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle(this::answer)
                .bindNow();
        answers.put("/v1.0/healthz", "200 ");
        answers.put("/v1.0/metadata", "200 {'workflows':{'connectedWorkers':1}}");
        TimeSource time = TimeSource.system();
        RuntimeApi api = new RuntimeApi(new HttpTransport(loops, time, ""));
        Fleet fleet = new Fleet(() -> List.of(instance("closed", 0), instance("shop", runtime.port())), api, time);
        LocalViewer viewer = new LocalViewer(
                new LogStore(1), new LocalManifests(time), new RunRequests(new LocalRuns(folder, process -> true)));
        PageServer pages = new PageServer(
                Dashboard.routes(fleet, api, new TraceStore(1), time), new LocalAccess(viewer, "secret", 1));
        dashboard = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .route(pages::addTo)
                .bindNow();
        // The first request loads so many classes that it can exceed its timeout.
        fleet.refresh()
                .repeat(() -> fleet.states(namespace -> true).get(1).metadata() == null)
                .blockLast(LIMIT);
        workflow("RUNNING", "", "");
        token = get(PAGE).body().replaceAll("(?s).*name=\"token\" value=\"(\\w+)\".*", "$1");
    }

    private static Instance instance(String app, int port) {
        return new Instance("", app, app, Instant.EPOCH, "127.0.0.1", 0, port, port, null);
    }

    @BeforeEach
    void forget() {
        answers.clear();
        reads.clear();
        changes.clear();
    }

    @AfterAll
    void stop() {
        dashboard.disposeNow(LIMIT);
        runtime.disposeNow(LIMIT);
        loops.dispose();
    }

    private Mono<Void> answer(HttpServerRequest request, HttpServerResponse response) {
        boolean isRead = request.method().equals(HttpMethod.GET);
        String answer = answers.getOrDefault(
                request.fullPath(), isRead ? "404 {'errorCode':'ERR_INSTANCE_ID_NOT_FOUND','message':'no'}" : "200 ");
        return request.receive()
                .aggregate()
                .asString(StandardCharsets.UTF_8)
                .defaultIfEmpty("")
                .doOnNext(body -> (isRead ? reads : changes).add((request.uri() + " " + body).strip()))
                .then(Mono.defer(() -> response.status(Integer.parseInt(answer.substring(0, 3)))
                        .sendString(Mono.just(answer.substring(4).replace('\'', '"')), StandardCharsets.UTF_8)
                        .then()));
    }

    private void workflow(String status, String fields, String events) {
        answers.put(ONE, "200 {'instanceId':'a','name':'Order','status':'" + status + "'," + TIMES + fields + "}");
        answers.put(ONE + "/history", "200 {'events':[" + events + "]}");
    }

    private Reply send(HttpMethod method, String path, String body) {
        return Objects.requireNonNull(HttpClient.create()
                .headers(all -> all.set("Authorization", "Bearer secret"))
                .request(method)
                .uri("http://127.0.0.1:" + dashboard.port() + path)
                .send(body.isEmpty() ? Mono.empty() : ByteBufFlux.fromString(Mono.just(body)))
                .responseSingle((response, content) -> content.asString(StandardCharsets.UTF_8)
                        .defaultIfEmpty("")
                        .map(text -> new Reply(
                                response.status().code(),
                                text,
                                response.responseHeaders().get("Location", ""))))
                .block(LIMIT));
    }

    private Reply get(String path) {
        return send(HttpMethod.GET, path, "");
    }

    private JsonNode model(String path) throws IOException {
        return json.readTree(get(path + "&format=json").body());
    }

    private Reply submit(String fields) {
        return send(HttpMethod.POST, "/workflow", "app=shop&id=a&token=" + token + "&" + fields);
    }

    @Test
    void theListPassesItsFiltersOnAndKeepsThemOnTheNextPage() throws IOException {
        answers.put(SEARCH, "200 {'instances':[],'nextPageToken':'t+1'}");

        JsonNode first = model("/workflows?name=A%26B&status=FAILED&tags=a%3D1,2,+b%3D3&from=2027-01-02T10:00");
        get(first.path("older").asText());

        Instant from = LocalDateTime.parse("2027-01-02T10:00")
                .atZone(ZoneId.systemDefault())
                .toInstant();
        String search = SEARCH + "?name=A%26B&status=FAILED&tag=a%3D1%2C2&tag=b%3D3&createdAfter="
                + from.toString().replace(":", "%3A") + "&limit=50";
        assertThat(first.at("/filter/app").asText()).as("the one with a worker").isEqualTo("shop");
        assertThat(reads).containsExactly(search, search + "&pageToken=t%2B1");
        assertThat(get("/workflows?from=soon").body()).contains("is no time (expected:");
    }

    @Test
    void textOfWorkflowsIsNeverHtml() {
        String failure = "{'errorType':'E','errorMessage':'E','stackTrace':'E'}";
        String fields = ",'tags':{'E':'E'},'version':'E','input':'E','output':'E','customStatus':'E','stuck':'E',"
                + "'retryFrom':'start','failure':" + failure;
        String events = """
            {AT,'taskScheduled':{'name':'E','input':'E','taskExecutionId':'x','rerunParentInstanceInfo':{'instanceID':'E'}}},
            {AT,'taskFailed':{'failureDetails':FAILURE}},
            {AT,'eventId':1,'taskScheduled':{'name':'E','taskExecutionId':'x'}},
            {AT,'taskFailed':{'taskScheduledId':1,'failureDetails':FAILURE}},
            {AT,'eventId':2,'childWorkflowInstanceCreated':{'name':'E','instanceId':'E'},'router':{'targetAppID':'E'}},
            {AT,'childWorkflowInstanceCompleted':{'taskScheduledId':2,'result':'E'}},
            {AT,'eventId':3,'timerCreated':{'name':'E','fireAt':'2027-01-03T00:00:00Z'}},
            {AT,'eventRaised':{'name':'E','input':'E'}}\
            """.replace("FAILURE", failure).replace("AT", AT);
        workflow("FAILED", fields, events);
        answers.put(
                SEARCH,
                "200 {'instances':[{'instanceId':'E','name':'E','status':'E','tags':{'E':'E'}," + TIMES + "}]}");
        answers.replaceAll((path, answer) -> answer.replace("'E'", "'" + EVIL + "'"));

        assertThat(List.of(get(PAGE), get("/workflows?name=" + URLEncoder.encode(EVIL, StandardCharsets.UTF_8))))
                .allSatisfy(page -> {
                    assertThat(page.status()).as(page.body()).isEqualTo(200);
                    assertThat(page.body()).contains("&lt;img src=x").doesNotContain("<img src=x");
                });
        assertThat(get(PAGE).body())
                .contains("2 attempts", "Retry", "All steps run again", "Rerun from this step", "Rerun of");
    }

    @Test
    void aLargePayloadIsCutAndALongHistoryHasPages() throws IOException {
        workflow(
                "RUNNING",
                ",'input':'" + "x".repeat(1 << 20) + "'",
                IntStream.range(0, 250)
                        .mapToObj(id -> "{" + AT + ",'eventId':" + id + ",'taskScheduled':{'name':'n'}}")
                        .collect(Collectors.joining(",")));

        JsonNode first = model(PAGE);
        String last = first.at("/workflow/steps/last").asText();

        assertThat(first.at("/workflow/input").asText()).hasSizeLessThan(4_100).contains("1,048,576 characters");
        assertThat(first.at("/workflow/steps/rows")).hasSize(100);
        assertThat(first.path("isLive").asBoolean(true)).isFalse();
        assertThat(get(last).body())
                .contains("steps 201 to 250 of 250", "Earlier")
                .doesNotContain("Later");
    }

    @Test
    void aWorkflowWhoseHistoryCannotBeReadCanStillBeTerminated() {
        workflow("STALLED", ",'stall':{'description':'step 2 differs'}", "");
        answers.put(ONE + "/history", "200 " + " ".repeat(9 << 20));

        assertThat(get(PAGE).body())
                .contains("The history cannot be shown", "more than 8 MiB", "step 2 differs", "Terminate the workflow");
    }

    @Test
    void aChildLinksToItsParentAndCannotBeRerun() {
        workflow(
                "COMPLETED",
                ",'parentInstanceId':'p;1','parentAppId':'bank'",
                "{" + AT + ",'taskScheduled':{'name':'n'}}");

        assertThat(get(PAGE).body())
                .contains("href=\"/workflow?app=bank&amp;id=p%3B1\"")
                .doesNotContain("Rerun", "data-live");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "shop | 404 404 page not found | an older Inlay",
                "shop | 400 {'errorCode':'ERR_DIRECT_INVOKE','message':'no app id'} | use dapr workflow",
                "shop | 401 invalid api token | DAPR_API_TOKEN",
                "shop | 400 {'errorCode':'ERR_ACTOR_NO_PLACEMENT','message':'no placement'} | no placement",
                "shop | 200 <html> | is not JSON",
                "closed | 200 {} | inlay.api.enabled=true"
            })
    void anApplicationThatCannotShowWorkflowsSaysWhy(String app, String answer, String reason) {
        answers.put(SEARCH, answer);
        answers.put(ONE, answer);

        assertThat(get("/workflows?app=" + app).body()).contains(reason);
        assertThat(get("/workflow?id=a&app=" + app).body()).contains(reason);
    }

    @Test
    void whatDoesNotExistIsNotFound() {
        assertThat(List.of(get(PAGE), get("/workflows?app=none"), get("/workflow?app=none&id=a")))
                .extracting(Reply::status)
                .containsOnly(404);
    }

    @Test
    void aWorkflowIsChangedIfTheFormIsFromThePage() {
        workflow("RUNNING", "", "");

        assertThat(send(HttpMethod.POST, "/workflow", "app=shop&id=a&action=terminate")
                        .status())
                .isEqualTo(403);
        assertThat(List.of(
                        submit("action=signal&name=a%2Fb%3F&payload=1.10"),
                        submit("action=signal&name=go"),
                        submit("action=cancel"),
                        submit("action=retry&from=start"),
                        submit("action=terminate")))
                .extracting(Reply::location)
                .containsOnly(PAGE);
        assertThat(submit("action=rerun&eventId=0&newId=b").location()).isEqualTo("/workflow?app=shop&id=b");

        assertThat(changes)
                .containsExactly(
                        "/v1.0/workflows/dapr/a/raiseEvent/a%2Fb%3F 1.10",
                        "/v1.0/workflows/dapr/a/raiseEvent/go",
                        ONE + "/cancel",
                        ONE + "/retry {\"mayStartOver\":true}",
                        ONE + "/terminate",
                        ONE + "/rerun {\"eventId\":0,\"newInstanceId\":\"b\"}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "action=signal&name=go | The workflow has ended",
                "action=signal&name=go&payload=1+of+2 | The payload is not JSON",
                "action=signal&name=.. | The id or name is missing",
                "action=rerun&eventId=0&newId=a | exists already",
                "action=rerun&newId=b | The form has no step",
                "action=purge | The form has no action"
            })
    void anInvalidFormChangesNothingAndSaysWhy(String fields, String reason) {
        workflow("FAILED", "", "");

        Reply reply = submit(fields);

        assertThat(reply.status()).isEqualTo(409);
        assertThat(reply.body()).contains(reason, ">Back<");
        assertThat(changes).isEmpty();
    }
}
