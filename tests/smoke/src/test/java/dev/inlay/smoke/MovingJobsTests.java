package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One application, started by {@code java -jar} and by {@code inlay run} in turn, and killed each time. */
class MovingJobsTests {

    private static final String SERVING = "Serving calls of app id 'order-service'";

    @TempDir
    @SuppressWarnings("NullAway.Init")
    Path home;

    private final int appPort = OrderServiceClient.freePort();
    private final int apiPort = OrderServiceClient.freePort();

    @BeforeAll
    static void buildPrograms(@TempDir Path home) {
        SampleProject.buildPrograms(home);
    }

    @AfterEach
    void stopControlPlane() {
        InlayRunTests.stopControlPlane(home);
    }

    @Test
    void jobsAndRemindersFollowTheApplication() throws IOException, InterruptedException {
        String job = "jobs/report";
        String reminder = "actors/Customer/ann/reminders/later";
        try (Program alone = alone()) {
            alone.awaitLine(SERVING);
            schedule(job);
        }

        String moved;
        try (Program run = run()) {
            run.awaitLine(SERVING);
            moved = get(job);
            assertThat(moved).containsPattern("\"dueTime\":\"2\\d{3}-");
            assertThat(run.output()).contains("Moved 1 jobs and reminders here from the state store");
            schedule(reminder);
        }
        stopControlPlane();

        try (Program alone = alone()) {
            alone.awaitLine(SERVING);
            // The scheduler keeps microseconds.
            assertThat(get(job)).contains(moved.replaceAll(".*(\"dueTime\":\".{19}).*", "$1"));
            assertThat(get(reminder)).containsPattern("\"dueTime\":\"2\\d{3}-");
            assertThat(alone.output()).contains("Moved 2 jobs and reminders here from the scheduler of inlay run");
        }
    }

    private Program alone() {
        return ExtractedJars.program(
                        BuildArtifacts.orderService(),
                        "--server.port=" + appPort,
                        "--inlay.api.enabled=true",
                        "--inlay.api.http-port=" + apiPort,
                        "--inlay.internal-grpc-port=0",
                        "--inlay.api.grpc-port=0",
                        "--inlay.api.metrics-port=0")
                .start(home);
    }

    private Program run() {
        Stream<String> flags = Stream.of(
                "run",
                "--no-cache",
                "--full-output",
                "--app-id=order-service",
                "--app-port=" + appPort,
                "--dapr-http-port=" + apiPort,
                "--");
        return SampleProject.launcher(
                        Stream.concat(flags, ExtractedJars.command(BuildArtifacts.orderService()).stream())
                                .toArray())
                .start(home);
    }

    private void schedule(String path) throws IOException, InterruptedException {
        send(path, "POST", "{\"dueTime\":\"1h\"}");
    }

    private String get(String path) throws IOException, InterruptedException {
        return send(path, "GET", "");
    }

    private String send(String path, String verb, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + apiPort + "/v1.0/" + path))
                .method(verb, HttpRequest.BodyPublishers.ofString(body))
                .version(HttpClient.Version.HTTP_1_1)
                .header("content-type", "application/json")
                .timeout(Program.TIMEOUT)
                .build();
        HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isIn(List.of(200, 204));
        return response.body();
    }
}
