package dev.inlay.internal.network.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;

class HttpServersTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @ParameterizedTest
    @ValueSource(strings = {"/at-once", "/no-route"})
    void aConnectionIsStillReadAfterAQueuedRequestWasAnsweredAtOnce(String queued) throws IOException {
        DisposableServer server = HttpServers.create()
                .host("127.0.0.1")
                .route(routes -> routes.get("/at-once", (request, response) -> response.send())
                        .get(
                                "/later",
                                (request, response) ->
                                        Mono.defer(response::send).subscribeOn(Schedulers.parallel())))
                .bindNow(LIMIT);
        try (Socket socket = new Socket(InetAddress.getByName("127.0.0.1"), server.port())) {
            socket.setSoTimeout((int) LIMIT.toMillis());
            BufferedReader responses = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));

            // Several rounds, because the first request may be answered before the second one is decoded.
            for (int round = 0; round < 50; round++) {
                socket.getOutputStream().write((get("/later") + get(queued)).getBytes(UTF_8));

                assertThat(statusLine(responses)).isEqualTo("HTTP/1.1 200 OK");
                assertThat(statusLine(responses))
                        .startsWith(queued.equals("/at-once") ? "HTTP/1.1 200" : "HTTP/1.1 404");
            }
        } finally {
            server.disposeNow(LIMIT);
        }
    }

    private static String get(String path) {
        return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
    }

    /** Reads a response without a body. */
    private static String statusLine(BufferedReader responses) throws IOException {
        String status = responses.readLine();
        String header = status;
        while (!header.isEmpty()) {
            header = responses.readLine();
        }
        return status;
    }
}
