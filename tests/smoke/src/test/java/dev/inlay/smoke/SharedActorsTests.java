package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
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
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two runs in different terminals. */
class SharedActorsTests {

    private static final Duration LIMIT = Duration.ofMinutes(2);

    @TempDir
    private Path home;

    @BeforeAll
    static void buildPrograms(@TempDir Path home) {
        SampleProject.buildPrograms(home);
    }

    @Test
    void anApplicationCallsTheActorsOfAnotherRunWithoutAnyConfiguration() throws IOException {
        int appPort = OrderServiceClient.freePort();
        int apiPort = OrderServiceClient.freePort();
        try (Program host = run("host", "--app-port", appPort);
                Program caller = run("caller", "--dapr-http-port", apiPort)) {
            host.awaitLine("Started Dapr with app id \"host\"");
            // The sidecar waits until something listens there.
            HttpServer application =
                    HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), appPort), 0);
            application.createContext("/", SharedActorsTests::answer);
            application.start();
            caller.awaitLine("Started app \"caller\"");

            HttpRequest call = HttpRequest.newBuilder(
                            URI.create("http://127.0.0.1:" + apiPort + "/v1.0/actors/Greeter/1/method/greet"))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .timeout(LIMIT)
                    .build();
            await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> assertThat(HttpClient.newHttpClient()
                            .send(call, HttpResponse.BodyHandlers.ofString())
                            .body())
                    .isEqualTo("hello"));
            application.stop(0);
        } finally {
            InlayRunTests.stopControlPlane(home);
        }
    }

    private Program run(String appId, String flag, int port) {
        return SampleProject.launcher("run", "--app-id", appId, flag, port, "--", "tail", "-f", "/dev/null")
                .start(home);
    }

    private static void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String body = path.equals("/dapr/config") ? "{\"entities\":[\"Greeter\"]}" : "hello";
        exchange.sendResponseHeaders(200, body.length());
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }
}
