package dev.inlay.cli.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inlay.cli.CommandLineCase;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code inlay scheduler --url} against a scripted dashboard. The browser tests use a real one. */
class ApplicationSchedulerTests {

    private static final String SEARCH = "GET /v1.0-alpha1/jobs/-/search?kind=named&";
    private static final String REPORT = "{'name':'report','schedule':'@daily','nextTime':'2030-01-01T00:00:00.5Z'}";
    private static final Map<String, String> ANSWERS = Map.of(
            "GET /v1.0/metadata",
            "{'id':'shop'}",
            SEARCH + "limit=100&pageToken=",
            "{'jobs':[{'name':'mail','nextTime':'2030-01-01T00:00:00Z'}],'nextPageToken':'mail'}",
            SEARCH + "limit=100&pageToken=mail",
            "{'jobs':[" + REPORT + "]}",
            SEARCH + "limit=1&prefix=report",
            "{'jobs':[" + REPORT + "]}",
            SEARCH + "limit=1&prefix=rep",
            "{'jobs':[" + REPORT + "]}",
            "GET /v1.0-alpha1/failed-triggers?limit=1000",
            "{'total':2,'triggers':[{'id':'7','name':'expire','actorType':'Cart','actorId':'42','attempts':3,'reason':'empty'}]}",
            "POST /v1.0-alpha1/failed-triggers/7",
            "{'triggers':1}",
            "DELETE /v1.0-alpha1/failed-triggers",
            "{'triggers':2}");

    private final List<String> changes = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private HttpServer dashboard;

    @BeforeEach
    void start() throws IOException {
        dashboard = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        dashboard.createContext("/inlay/api", this::answer);
        dashboard.start();
    }

    @AfterEach
    void stop() {
        dashboard.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        boolean isChange = exchange.getRequestMethod().equals("POST");
        String form = isChange
                ? new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                : exchange.getRequestURI().getRawQuery();
        String response = "{'fields':{},'mayChange':true}";
        if (form != null) {
            Map<String, String> fields = new HashMap<>(Map.of("method", "GET"));
            Stream.of(form.split("&"))
                    .map(field -> field.split("=", 2))
                    .forEach(field -> fields.put(field[0], URLDecoder.decode(field[1], StandardCharsets.UTF_8)));
            String request = fields.get("method") + " " + fields.get("path");
            if (isChange) {
                changes.add(request);
            }
            response = "{'status':200,'body':'"
                    + ANSWERS.getOrDefault(request, "{'triggers':0}").replace("'", "\\'") + "'}";
        }
        byte[] content = response.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, content.length);
        exchange.getResponseBody().write(content);
        exchange.close();
    }

    private CommandLineCase.Result scheduler(String arguments) {
        String url = " --url=http://127.0.0.1:" + dashboard.getAddress().getPort() + "/inlay";
        return CommandLineCase.run(
                Map.of("HOME", directory.toString()), directory, ("scheduler " + arguments + url).split(" "));
    }

    @Test
    void allPagesOfJobsAndTheFailedTriggersHaveTheNamesOfTheScheduler() {
        assertThat(scheduler("list").output()).containsSubsequence("app/shop/mail", "app/shop/report");
        assertThat(scheduler("get app/shop/report -o json").output())
                .contains("@daily", "2030-01-01T00:00:00Z")
                .doesNotContainIgnoringCase("count");
        assertThat(scheduler("failed").output()).contains("actor/Cart/42/expire", "empty", "the newest 1 of 2");
    }

    @ParameterizedTest
    @CsvSource({
        "delete app/shop/report, Deleted app/shop/report in application 'shop', DELETE /v1.0-alpha1/jobs/report",
        "delete-all app/shop, Deleted 2 jobs, DELETE /v1.0-alpha1/jobs/mail|DELETE /v1.0-alpha1/jobs/report",
        "retry 7, Retrying 1 failed triggers, POST /v1.0-alpha1/failed-triggers/7",
        "discard all, Discarded 2 failed triggers, DELETE /v1.0-alpha1/failed-triggers",
        "retry 8, No failed trigger has the id '8', POST /v1.0-alpha1/failed-triggers/8"
    })
    void aChangeIsSentAndItsResultIsTold(String arguments, String output, String requests) {
        assertThat(scheduler(arguments).output()).contains(output);
        assertThat(String.join("|", changes)).isEqualTo(requests);
    }

    @ParameterizedTest
    @CsvSource({
        "delete app/shop/report app/shop/rep, There is no job app/shop/rep",
        "delete app/other/report, (expected: app/shop/NAME)",
        "delete-all all, (expected: app or app/shop)",
        "list --filter actor, (expected: --filter app)",
        "retry .., ID is '..'",
        "list -k, (expected: no -k or -n)",
        "export -o jobs.bin, (expected: no --url)"
    })
    void whatCannotBeDoneChangesNothing(String arguments, String output) {
        CommandLineCase.Result result = scheduler(arguments);

        assertThat(result.output()).contains(output);
        assertThat(result.exitCode()).isNotZero();
        assertThat(changes).isEmpty();
    }
}
