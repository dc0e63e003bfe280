package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Connections of clients that use unusual features of HTTP/1.1. */
class ConnectionsTests {

    private final ApiServerFixture api = new ApiServerFixture();

    @BeforeEach
    void start() {
        Mono<Integer> later = Mono.fromCallable(() -> 200).subscribeOn(Schedulers.parallel());
        api.application = request -> later.map(status -> {
            ByteBuffer text = ByteBuffer.wrap(("<" + request.method() + ">").getBytes(StandardCharsets.UTF_8));
            return new InvokeResponse(
                    status,
                    MessageHeaders.empty(),
                    request.method().startsWith("stream")
                            ? MessageBody.stream(Flux.just(text))
                            : MessageBody.of(text.array()));
        });
        api.start();
    }

    @AfterEach
    void stop() {
        api.close();
    }

    private static String get(String method, String more) {
        return "GET /" + method + " HTTP/1.1\r\nHost: x\r\nDapr-App-Id: x\r\n" + more + "\r\n";
    }

    private String exchange(String requests, boolean closesOutput) throws IOException {
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, requests);
            if (closesOutput) {
                socket.shutdownOutput();
            }
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"whole", "stream"})
    void http_1_0_clients_get_an_unchunked_response(String method) throws IOException {
        String response = exchange("GET /" + method + " HTTP/1.0\r\nDapr-App-Id: x\r\n\r\n", false);

        assertThat(response).endsWith("\r\n\r\n<" + method + ">").doesNotContainIgnoringCase("transfer-encoding");
    }

    @Test
    void pipelined_requests_before_a_connection_close_are_answered() throws IOException {
        String responses = exchange(
                get("one", "")
                        + "POST /two HTTP/1.1\r\nHost: x\r\nDapr-App-Id: x\r\nContent-Length: 5\r\n\r\nhello"
                        + get("stream", "")
                        + get("four", "Connection: close\r\n"),
                false);

        assertThat(responses).containsSubsequence("<one>", "<two>", "<stream>", "<four>");
    }

    @Test
    void responses_are_sent_after_the_client_has_closed_its_side() throws IOException {
        String responses = exchange(get("one", "") + get("two", ""), true);

        assertThat(responses).containsSubsequence("<one>", "<two>");
    }

    @Test
    void the_connection_is_closed_after_the_last_response_if_the_client_has_closed_its_side() throws IOException {
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, get("one", ""));
            ApiServerFixture.readUntil(socket, "<one>");
            socket.shutdownOutput();

            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    @Test
    void a_request_is_cancelled_if_the_client_closes_its_side_within_the_body() throws IOException {
        AtomicBoolean failed = new AtomicBoolean();
        api.application = request -> request.body()
                .toBytes(100)
                .doOnError(error -> failed.set(true))
                .map(bytes -> ApiServerFixture.text("complete"));

        String response =
                exchange("POST /x HTTP/1.1\r\nHost: x\r\nDapr-App-Id: x\r\nContent-Length: 9\r\n\r\nhalf", true);

        assertThat(response).doesNotContain("complete");
        await().atMost(ApiServerFixture.LIMIT).untilTrue(failed);
    }
}
