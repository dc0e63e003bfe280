package dev.inlay.internal.endpoint;

import static dev.inlay.internal.endpoint.ApiServerFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.Reservation;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** The HTTP API while other requests hold its memory. */
class OverloadTests {

    private static final MemoryBudget BUDGET = MemoryBudget.PROCESS;
    private static final String INVOKE = "/v1.0/invoke/x/method/y";
    private static final int MIB = 1 << 20;

    private final ApiServerFixture api = new ApiServerFixture();
    private final Reservation others = BUDGET.reservation();
    private final HttpClient client = HttpClient.newHttpClient();

    @AfterEach
    void stop() {
        others.release();
        api.close();
    }

    private HttpResponse<String> send(String verb, String path, int size) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + api.address().getPort() + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .method(verb, BodyPublishers.ofByteArray(new byte[size]))
                .timeout(LIMIT)
                .build();
        return client.send(request, BodyHandlers.ofString());
    }

    @Test
    void requests_are_refused_until_memory_is_free_but_health_checks_are_not() throws Exception {
        api.start();
        others.force(BUDGET.limit() + 1);

        HttpResponse<String> refused = send("POST", INVOKE, 1000);
        assertThat(refused.statusCode()).isEqualTo(429);
        assertThat(refused.body()).contains("ERR_OVERLOADED", "-Xmx");
        assertThat(send("GET", "/v1.0/metadata", 0).statusCode()).isEqualTo(429);
        assertThat(send("GET", "/v1.0/healthz", 0).statusCode()).isEqualTo(204);

        others.release();
        assertThat(send("POST", INVOKE, 1000).statusCode()).isEqualTo(200);
    }

    @Test
    void calls_are_refused_before_operations() throws Exception {
        api.start();
        others.force(BUDGET.limit() / 8 * 7);

        assertThat(send("POST", INVOKE, 1).statusCode()).isEqualTo(429);
        assertThat(send("POST", "/v1.0/actors/T/1/method/m", 1).statusCode()).isEqualTo(429);
        assertThat(send("GET", "/v1.0/metadata", 0).statusCode()).isEqualTo(200);
    }

    @Test
    void a_body_is_refused_while_it_is_buffered() throws Exception {
        api.application = request -> {
            others.force(BUDGET.limit());
            return request.body().toBytes(4 * MIB).map(body -> ApiServerFixture.text("read"));
        };
        api.start();

        assertThat(send("POST", INVOKE, 2 * MIB).statusCode()).isEqualTo(429);
    }

    @Test
    void a_waiting_request_holds_its_body_until_its_client_disconnects() throws Exception {
        CompletableFuture<Long> held = new CompletableFuture<>();
        api.application = request -> request.body()
                .toBytes(4 * MIB)
                .doOnNext(body -> held.complete(BUDGET.used()))
                .then(Mono.never());
        api.start();

        try (Socket socket = api.connect()) {
            post(socket, MIB);
            assertThat(held.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isGreaterThan(MIB);
        }

        await().atMost(LIMIT).pollInterval(Duration.ofMillis(10)).until(() -> BUDGET.used() < MIB);
    }

    private static void post(Socket socket, int size) throws IOException {
        ApiServerFixture.write(
                socket, "POST " + INVOKE + " HTTP/1.1\r\nHost: x\r\nContent-Length: " + size + "\r\n\r\n");
        socket.getOutputStream().write(new byte[size]);
    }

    @Test
    void a_large_body_is_not_buffered_for_an_upgrade_to_http_2() throws Exception {
        api.application =
                request -> request.body().toBytes(MIB).map(body -> ApiServerFixture.text("got " + body.length));
        api.start();

        HttpResponse<String> response = send("POST", INVOKE, MIB);

        assertThat(response.body()).isEqualTo("got " + MIB);
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_1_1);
    }
}
