package dev.inlay.internal.network.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.endpoint.ApiServerFixture;
import dev.inlay.internal.memory.MemoryBudget;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Invalid and demanding use of HTTP/1.1. */
class Http1ConnectionTests {

    private static final String POST = "POST /v1.0/invoke/x/method/m HTTP/1.1\r\nHost: x\r\n";
    private static final String HEALTH = "GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\n\r\n";
    private static final String LAST =
            "GET /v1.0/invoke/x/method/last HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";

    private final ApiServerFixture api = new ApiServerFixture();
    private long memoryBefore;

    @BeforeEach
    void start() {
        memoryBefore = MemoryBudget.PROCESS.used();
        api.start(ApiServerFixture.options(), builder -> builder.halfCloseTimeout(ApiServerFixture.LIMIT));
    }

    @AfterEach
    void stop() {
        try (api) {
            await().atMost(ApiServerFixture.LIMIT).until(() -> MemoryBudget.PROCESS.used() <= memoryBefore);
        }
    }

    /** Returns all that the server sends until it closes the connection. */
    private String exchange(String requests) throws IOException {
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, requests);
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | GET /v1.0/healthz HTTP/2.0~~
            400 | POST /v1.0/invoke/x/method/m HTTP/1.1~Content-Length: 1~Content-Length: 2~~ab
            400 | POST /v1.0/invoke/x/method/m HTTP/1.1~Transfer-Encoding: chunked~~nonsense~
            """)
    void anInvalidRequestIsAnsweredInItsTurnAndEndsTheConnection(int status, String request) throws IOException {
        api.application = call -> call.body().toBytes(100).map(body -> ApiServerFixture.text("called"));

        assertThat(exchange(HEALTH + request.replace("~", "\r\n") + LAST))
                .containsSubsequence("HTTP/1.1 204", "HTTP/1.1 " + status)
                .doesNotContain("called");
    }

    @Test
    void longLinesAndHeadersHaveTheirOwnStatuses() throws IOException {
        try (Socket line = api.connect();
                Socket header = api.connect()) {
            ApiServerFixture.write(line, "GET /" + "x".repeat(8300));
            ApiServerFixture.write(header, POST + "X: " + "x".repeat(8300));

            assertThat(ApiServerFixture.readUntil(line, "\r\n")).startsWith("HTTP/1.1 414");
            assertThat(ApiServerFixture.readUntil(header, "\r\n")).startsWith("HTTP/1.1 431");
        }
    }

    @Test
    void requestsAfterConnectionCloseAreNotExecuted() throws IOException {
        AtomicInteger calls = new AtomicInteger();
        api.application = request -> Mono.just(ApiServerFixture.text("call " + calls.incrementAndGet()));

        assertThat(exchange(LAST + LAST)).endsWith("call 1");
        api.close();
        assertThat(calls).hasValue(1);
    }

    @Test
    void manyPipelinedRequestsWithImmediateResponsesAreAllAnswered() throws IOException {
        assertThat(exchange(HEALTH.repeat(1000) + LAST).split("HTTP/1.1 204", -1))
                .hasSize(1001);
    }

    @Test
    void aClientThatWasNotAskedToContinueLosesItsConnection() throws IOException {
        assertThat(exchange(POST + "Expect: 100-continue\r\nContent-Length: 4\r\n\r\n"))
                .startsWith("HTTP/1.1 200")
                .contains("connection: close");
    }

    @Test
    void aClientThatSendsAllBeforeItReadsGetsAnEarlyResponse() throws IOException {
        int size = 20 << 20;

        assertThat(exchange(POST + "Connection: close\r\nContent-Length: " + size + "\r\n\r\n" + "x".repeat(size)))
                .endsWith("called /m");
    }

    @Test
    void anHttp10ClientCanKeepItsConnection() throws IOException {
        assertThat(exchange("GET /v1.0/healthz HTTP/1.0\r\nConnection: keep-alive\r\n\r\n" + LAST))
                .containsSubsequence("connection: keep-alive", "called /last");
    }

    @Test
    void theResponseToHeadHasALengthButNoBody() throws IOException {
        assertThat(exchange("HEAD /v1.0/invoke/x/method/first HTTP/1.1\r\nHost: x\r\n\r\n" + LAST))
                .contains("content-length: 13\r\n\r\nHTTP/1.1 200")
                .endsWith("called /last");
    }

    @Test
    void aBodyThatIsNotReadHoldsTheClientUp() throws Exception {
        int chunks = 1024;
        String chunk = "10000\r\n" + "x".repeat(1 << 16) + "\r\n";
        AtomicInteger written = new AtomicInteger();
        api.application = request -> Mono.never();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, POST + "Transfer-Encoding: chunked\r\n\r\n");
            Mono.fromCallable(() -> {
                        while (written.incrementAndGet() < chunks) {
                            ApiServerFixture.write(socket, chunk);
                        }
                        return chunks;
                    })
                    .onErrorComplete()
                    .subscribeOn(Schedulers.boundedElastic())
                    .subscribe();

            await().during(Duration.ofMillis(400))
                    .atMost(ApiServerFixture.LIMIT)
                    .until(() -> written.get() < chunks / 2);
        }
        api.close();
    }
}
