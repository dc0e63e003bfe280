package dev.inlay.cli.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inlay.cli.CommandLineCase;
import dev.inlay.cli.CommandLineCase.Result;
import dev.inlay.cli.registry.RegisteredApp;
import dev.inlay.cli.registry.RegisteredRun;
import dev.inlay.cli.registry.RunRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the cases in {@code workflow-command-lines} and {@code jobs-command-lines}
 * against a scripted API. Each line of their part {@code api} is a request that must be
 * made, and its response: {@code VERB PATH [BODY] => STATUS [BODY]}. {@code ~} stands for the path of the instances.
 */
@SuppressWarnings("NullAway.Init")
class WorkflowCommandTests {

    private static final String FOLDER = "workflow-command-lines";
    private static final String INSTANCES = "/v1.0-alpha1/workflows/inlay/instances";

    private final Map<String, String> responses = new ConcurrentHashMap<>();
    private final Map<String, String> firstResponses = new ConcurrentHashMap<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private HttpServer api;

    static Stream<String> cases() {
        return CommandLineCase.names(FOLDER);
    }

    @BeforeEach
    void startTheApi() throws IOException {
        api = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        api.createContext("/", this::answer);
        api.start();
        register("shop");
    }

    @AfterEach
    void stopTheApi() {
        api.stop(0);
    }

    private void register(String... appIds) throws IOException {
        RegisteredRun run = RegisteredRun.ofThisProcess("", "");
        RegisteredApp.Ports ports = new RegisteredApp.Ports(0, api.getAddress().getPort(), 0, 0);
        RunRegistry.in(directory)
                .write(run.withApps(Stream.of(appIds)
                        .map(id -> new RegisteredApp(
                                id,
                                run.pid(),
                                ports,
                                "",
                                List.of(),
                                "",
                                run.started(),
                                null,
                                RegisteredApp.Manifests.NONE))
                        .toList()));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        String request = (exchange.getRequestMethod() + " " + exchange.getRequestURI() + " " + body)
                .replace(INSTANCES, "~")
                .strip();
        requests.add(request);
        String response = Objects.requireNonNullElse(
                firstResponses.remove(request), responses.getOrDefault(request, "500 not scripted"));
        byte[] content = response.substring(3).strip().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(
                Integer.parseInt(response.substring(0, 3)), content.length == 0 ? -1 : content.length);
        exchange.getResponseBody().write(content);
        exchange.close();
    }

    private CommandLineCase script(String name) {
        return script(FOLDER, name);
    }

    private CommandLineCase script(String folder, String name) {
        CommandLineCase aCase = CommandLineCase.read(folder, name, text -> text);
        aCase.optional("api")
                .lines()
                .map(line -> line.split(" => ", 2))
                .forEach(pair -> responses.put(pair[0], pair[1]));
        return aCase;
    }

    private Map<String, String> environment() {
        return Map.of("HOME", directory.toString());
    }

    private Result inlay(String... arguments) {
        return CommandLineCase.run(environment(), directory, arguments);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void aCommandLineMakesTheExpectedRequestsAndOutput(String name) {
        check(script(name));
    }

    static Stream<String> casesOfJobs() {
        return CommandLineCase.names("jobs-command-lines");
    }

    @ParameterizedTest
    @MethodSource("casesOfJobs")
    void aCommandForJobsMakesTheExpectedRequestsAndOutput(String name) {
        check(script("jobs-command-lines", name));
    }

    private void check(CommandLineCase aCase) {

        Result result = aCase.run(environment(), directory);

        assertThat(requests).containsExactlyInAnyOrderElementsOf(responses.keySet());
        assertThat(result).isEqualTo(aCase.expected());
    }

    @Test
    void oneOfSeveralApplicationsMustBeNamed() throws IOException {
        register("shop", "billing");
        CommandLineCase get = script("get-a-stalled-one.txt");

        assertThat(inlay("workflow", "get", "a").output()).contains("--app-id with one of billing, shop");
        assertThat(inlay("workflow", "get", "a", "-a", "shpo").output()).contains("Did you mean shop?");
        assertThat(inlay("wf", "-a", "shop", "get", "a")).isEqualTo(get.expected());
    }

    @Test
    void aRuntimeThatIsNotRegisteredIsReachedByItsPort() throws IOException {
        register();
        script("list-nothing.txt");
        String port = "--dapr-http-port=" + api.getAddress().getPort();

        assertThat(inlay("workflow", "list", port).output()).contains("No workflow found for app ID \"localhost:");

        responses.put("GET /v1.0/metadata", "200 {\"id\":\"billing\"}");
        assertThat(inlay("workflow", "list", port).output()).contains("No workflow found for app ID \"billing\"");
    }

    @Test
    void aDashboardThatRefusesOrIsNoneIsExplained() {
        String url = "--url=http://127.0.0.1:" + api.getAddress().getPort() + "/inlay/";
        String metadata = "GET /inlay/api?path=%2Fv1.0%2Fmetadata";

        responses.put(metadata, "302");
        assertThat(inlay("workflow", "list", url).output()).contains("login page (expected: INLAY_DASHBOARD_USERNAME");
        responses.put(metadata, "200 <html>");
        assertThat(inlay("workflow", "list", url).output()).contains("/inlay is no dashboard");
        responses.put(metadata, "200 {\"status\":200,\"body\":\"{}\"}");
        responses.put("GET /inlay/api", "200 {\"fields\":{},\"mayChange\":false}");
        assertThat(inlay("jobs", "pause", "report", url).output()).contains("This user may only read");
        assertThat(requests).noneMatch(request -> request.startsWith("POST"));
        assertThat(inlay("jobs", "list", "--url=https://ann:secret@shop").output())
                .contains("--url is invalid")
                .doesNotContain("secret");
    }

    @Test
    void aChildThatIsPurgedWithItsParentIsSkipped() {
        String child = "{\"instanceId\":\"child\",\"status\":\"FAILED\"}";
        String gone = "404 {\"errorCode\":\"ERR_INSTANCE_ID_NOT_FOUND\"}";
        responses.put("GET /v1.0-alpha1/workflows?status=FAILED&limit=1000", "200 {\"instances\":[" + child + "]}");
        firstResponses.put("GET ~/child", "200 " + child);
        responses.put("GET ~/child", gone);
        responses.put("POST ~/child/purge {\"force\":false,\"recursive\":true}", gone);

        Result result = inlay("workflow", "purge", "-s", "FAILED", "--recursive");

        assertThat(requests).containsAll(responses.keySet());
        assertThat(result.output()).contains("0 of 1 workflows purged, 1 skipped");
        assertThat(result.exitCode()).isZero();
    }

    @Test
    void anExportIsWrittenToANewFileOnly() throws IOException {
        CommandLineCase export = script("export.txt");

        assertThat(inlay("workflow", "export", "a", "-o", "a.json").output()).contains("Exported 2 events to 'a.json'");
        assertThat(directory.resolve("a.json")).hasContent(export.expected().output());

        Files.writeString(directory.resolve("a.json"), "mine");
        Result again = inlay("workflow", "export", "a", "-o", "a.json");
        assertThat(again.exitCode()).isOne();
        assertThat(again.output()).contains("DIR/a.json cannot be written: it exists");
        assertThat(directory.resolve("a.json")).hasContent("mine");
    }

    @Test
    void aBulkOperationStopsWhenTheRuntimeKeepsFailing() {
        Result result = inlay(Stream.concat(
                        Stream.of("workflow", "terminate"),
                        IntStream.range(0, 100).mapToObj(i -> "w" + i))
                .toArray(String[]::new));

        assertThat(result.exitCode()).isOne();
        assertThat(result.output())
                .contains("0 of 100 workflows terminated, 15 failed, 85 not tried, because the runtime keeps failing");
        assertThat(requests).hasSize(15);
    }
}
