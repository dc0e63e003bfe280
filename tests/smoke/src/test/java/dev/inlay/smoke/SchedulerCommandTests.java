package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code inlay scheduler} with the job of a real sidecar, during its run and after it. */
@SuppressWarnings("NullAway.Init")
class SchedulerCommandTests {

    private static final String NAME = "app/shop/report";

    @TempDir
    private Path home;

    @BeforeAll
    static void buildPrograms(@TempDir Path home) {
        SampleProject.buildPrograms(home);
    }

    @Test
    void aJobIsListedExportedDeletedAndImported() throws Exception {
        int port = OrderServiceClient.freePort();
        URI job = URI.create("http://127.0.0.1:" + port + "/v1.0-alpha1/jobs/report");
        Path export = home.resolve("jobs.bin");
        try (Program run = SampleProject.launcher("run", "-a", "shop", "-H", port, "--", "tail", "-f", "/dev/null")
                .start(home)) {
            run.awaitLine("Started app \"shop\"");
            HttpRequest.Builder schedule = HttpRequest.newBuilder(job)
                    .POST(HttpRequest.BodyPublishers.ofString(
                            "{\"schedule\":\"@every 1h\",\"repeats\":3,\"data\":\"tea\"}"));
            await().atMost(Program.TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> send(schedule).statusCode() == 204);

            assertThat(scheduler("list"))
                    .containsPattern("NAME +BEGIN +COUNT +NEXT TRIGGER\\R" + NAME + " +-\\w+ +0 +\\+\\d+m");
            assertThat(scheduler("export", "-o", export)).contains("Exported 1 jobs");
            assertThat(scheduler("delete", NAME)).contains("Deleted " + NAME);
            assertThat(send(HttpRequest.newBuilder(job)).body()).contains("not found");

            assertThat(scheduler("import", "-f", export)).contains("Imported 1 jobs");
            assertThat(send(HttpRequest.newBuilder(job)).body()).contains("tea");
        } finally {
            InlayRunTests.stopControlPlane(home);
        }
        assertThat(scheduler("get", NAME, "-o", "json"))
                .contains("\"schedule\":\"@every 1h\",\"repeats\":3,\"count\":0");
        assertThat(scheduler("delete-all", "app/shop")).contains("Deleted 1 jobs");
    }

    @Test
    void aFailedTriggerIsListedAndRetried() throws Exception {
        AtomicInteger status = new AtomicInteger(500);
        List<String> accepted = new CopyOnWriteArrayList<>();
        HttpServer application = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        application.createContext("/job/", exchange -> {
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            int answer = status.get();
            if (answer == 200) {
                accepted.add(body);
            }
            exchange.sendResponseHeaders(answer, -1);
            exchange.close();
        });
        application.start();
        int port = OrderServiceClient.freePort();
        int appPort = application.getAddress().getPort();
        try (Program run = SampleProject.launcher(
                        "run", "-a", "shop", "-H", port, "-p", appPort, "--", "tail", "-f", "/dev/null")
                .start(home)) {
            run.awaitLine("Started app \"shop\"");
            for (String name : List.of("report", "other")) {
                HttpRequest.Builder schedule = HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + port + "/v1.0-alpha1/jobs/" + name))
                        .POST(HttpRequest.BodyPublishers.ofString("{\"dueTime\":\"0s\",\"data\":\"" + name
                                + "\",\"failurePolicy\":{\"constant\":{\"interval\":\"0.01s\",\"maxRetries\":1}}}"));
                await().atMost(Program.TIMEOUT)
                        .ignoreExceptions()
                        .until(() -> send(schedule).statusCode() == 204);
            }
            String failed = await().atMost(Program.TIMEOUT)
                    .until(() -> scheduler("failed"), list -> list.contains(NAME) && list.contains("app/shop/other"));
            Matcher row = Pattern.compile("(\\p{XDigit}{16}) +" + NAME + " +\\S+ +2 +.*500")
                    .matcher(failed);
            assertThat(row.find()).as(failed).isTrue();

            status.set(200);
            assertThat(scheduler("retry", row.group(1))).contains("Retrying 1 failed");
            await().atMost(Program.TIMEOUT).until(() -> !accepted.isEmpty());

            assertThat(scheduler("discard", "all")).contains("Discarded 1 failed");
            assertThat(scheduler("failed")).contains("No failed triggers");
            assertThat(accepted).allMatch(body -> body.contains("report"));
        } finally {
            application.stop(0);
            InlayRunTests.stopControlPlane(home);
        }
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(request.timeout(Program.TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
    }

    private String scheduler(Object... arguments) {
        Object[] line =
                Stream.concat(Stream.of("scheduler"), Stream.of(arguments)).toArray();
        try (Program command = SampleProject.launcher(line).start(home)) {
            assertThat(command.awaitExit()).as(command::output).isZero();
            return command.output();
        }
    }
}
