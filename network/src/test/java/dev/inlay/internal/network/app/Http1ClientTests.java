package dev.inlay.internal.network.app;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.app.NoResponseException;
import dev.inlay.internal.app.AppRoute;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The connections to an application, whose part each test plays byte by byte. */
class Http1ClientTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";
    private static final InvokeRequest POST = new InvokeRequest("app", "POST", "orders");

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final LoopResources loops = LoopResources.create("client", 2, true);
    private final ServerSocket application = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final Http1Connections connections = new Http1Connections(1, loops, TimeSource.of(time));

    Http1ClientTests() throws IOException {
        application.setSoTimeout((int) LIMIT.toMillis());
    }

    @AfterEach
    void close() throws IOException {
        connections.close().block(LIMIT);
        application.close();
        loops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT);
    }

    private URI target() {
        return URI.create("http://127.0.0.1:" + application.getLocalPort());
    }

    private CompletableFuture<InvokeResponse> send(InvokeRequest request) {
        return connections.exchange(target(), request).timeout(LIMIT).toFuture();
    }

    private Socket accept() throws IOException {
        Socket socket = application.accept();
        socket.setSoTimeout((int) LIMIT.toMillis());
        return socket;
    }

    private static String readUntil(Socket socket, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (text.indexOf(end) < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the next byte after: %s", text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }

    /** Reads the header of a request, and returns it. */
    private static String answer(Socket socket, String response) throws IOException {
        String header = readUntil(socket, "\r\n\r\n");
        socket.getOutputStream().write(response.getBytes(ISO_8859_1));
        return header;
    }

    private static String text(CompletableFuture<InvokeResponse> response) {
        return new String(response.join().body().toBytes(1000).block(LIMIT), ISO_8859_1);
    }

    /** Deactivations, reminders and jobs do not read their responses. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                OK,
                "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n",
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n"
            })
    void aConnectionIsUsedAgainAfterAResponseThatNobodyReads(String response) throws IOException {
        CompletableFuture<InvokeResponse> first = send(POST);
        try (Socket socket = accept()) {
            answer(socket, response);
            first.join().body().release();

            CompletableFuture<InvokeResponse> second = send(POST);
            answer(socket, OK);
            assertThat(text(second)).isEqualTo("ok");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\r\nContent-Length: 5\r\nContent-Length: 5\r\n\r\nhello",
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n0\r\n\r\n",
                "HTTP/1.1 200 OK\nContent-Length: 5\n\nhello"
            })
    void anIrregularResponseWithOneMeaningIsAccepted(String response) throws IOException {
        CompletableFuture<InvokeResponse> call = send(POST);
        try (Socket socket = accept()) {
            answer(socket, response);
            assertThat(text(call)).isEqualTo("hello");
        }
    }

    @Test
    void twoDifferentLengthsFailTheCall() throws IOException {
        CompletableFuture<InvokeResponse> call = send(POST);
        try (Socket socket = accept()) {
            answer(socket, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nContent-Length: 5\r\n\r\nhello");
            assertThat(call).failsWithin(LIMIT).withThrowableThat().withMessageContaining("Content-Length");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/reports?period=day&a=%2F, /reports?period=day&a=%2F",
        "my reports?q=ü x, /my%20reports?q=%C3%BC%20x",
        "a%3Fb, /a%3Fb"
    })
    void aRouteKeepsItsQuery(String route, String target) throws IOException {
        CompletableFuture<InvokeResponse> call = send(AppRoute.request("app", "POST", route));
        try (Socket socket = accept()) {
            assertThat(answer(socket, OK)).startsWith("POST " + target + " HTTP/1.1");
            assertThat(text(call)).isEqualTo("ok");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nstale", "HTTP/1.1 2", "x"})
    void bytesAfterAResponseNeverReachTheNextCaller(String excess) throws IOException {
        CompletableFuture<InvokeResponse> first = send(POST);
        CompletableFuture<InvokeResponse> second = send(POST);
        try (Socket old = accept()) {
            answer(old, OK + excess);
            try (Socket fresh = accept()) {
                answer(fresh, OK);

                assertThat(List.of(text(first), text(second))).containsExactly("ok", "ok");
                assertThat(old.getInputStream().read()).isNegative();
            }
        }
    }

    @Test
    void aConnectionThatWasIdleForLongIsNotUsedAgain() throws IOException {
        CompletableFuture<InvokeResponse> first = send(POST);
        try (Socket old = accept()) {
            answer(old, OK);
            first.join();
            time.advanceTimeBy(PoolLimits.MAX_IDLE.plusSeconds(1));

            CompletableFuture<InvokeResponse> second = send(POST);
            try (Socket fresh = accept()) {
                answer(fresh, OK);
                assertThat(text(second)).isEqualTo("ok");
                assertThat(old.getInputStream().read()).isNegative();
            }
        }
    }

    @Test
    void aGetThatMeetsTheCloseOfAnIdleConnectionIsSentAgain() throws IOException {
        CompletableFuture<InvokeResponse> call = meetClose("GET", "");

        try (Socket fresh = accept()) {
            assertThat(answer(fresh, OK)).startsWith("GET /orders ");
            assertThat(text(call)).isEqualTo("ok");
        }
    }

    @ParameterizedTest
    @CsvSource({"POST, ''", "PUT, ''", "GET, HTTP/1.1 2"})
    void aCallThatMayChangeSomethingOrWasPartlyAnsweredIsNotSentAgain(String verb, String part) throws IOException {
        assertThatThrownBy(meetClose(verb, part)::join).cause().hasMessageContaining("may have been executed");
    }

    /** Sends a request on a used connection, which the application closes after this part of a response. */
    private CompletableFuture<InvokeResponse> meetClose(String verb, String part) throws IOException {
        CompletableFuture<InvokeResponse> first = send(POST);
        try (Socket old = accept()) {
            answer(old, OK);
            first.join();
            CompletableFuture<InvokeResponse> second = send(POST.withVerb(verb));
            answer(old, part);
            return second;
        }
    }

    @Test
    void callsBeyondTheLimitWaitInOrderUnlessTheyAreCancelled() throws IOException {
        CompletableFuture<InvokeResponse> first = send(POST);
        send(POST.withMethod("cancelled")).cancel(true);
        CompletableFuture<InvokeResponse> second = send(POST.withMethod("second"));
        CompletableFuture<InvokeResponse> third = send(POST.withMethod("third"));
        try (Socket socket = accept()) {
            answer(socket, OK);
            assertThat(answer(socket, "HTTP/1.1 200 OK\r\n\r\nuntil the end")).startsWith("POST /second ");
        }
        try (Socket socket = accept()) {
            assertThat(answer(socket, OK)).startsWith("POST /third ");
            assertThat(List.of(text(first), text(second), text(third))).containsExactly("ok", "until the end", "ok");
        }
    }

    @Test
    void aCallThatWaitsTooLongFailsAsNotSent() {
        CompletableFuture<InvokeResponse> first = send(POST);
        CompletableFuture<InvokeResponse> second = send(POST);

        time.advanceTimeBy(Http1Pool.MAX_WAIT);

        assertThatThrownBy(second::join).cause().hasMessage("all 1 connections have been busy for 45 s");
        first.cancel(true);
    }

    @ParameterizedTest
    @CsvSource({"http://my_app:3000, my_app, 3000", "https://[::1], [::1], 443", "http://[::1]:81, [::1], 81"})
    void theAddressIsThatOfTheAuthority(URI target, String host, int port) {
        assertThat(AppConnections.addressOf(target)).isEqualTo(InetSocketAddress.createUnresolved(host, port));
    }

    @Test
    void theHeadersOfAResponseHaveALimit() throws IOException {
        CompletableFuture<InvokeResponse> large = send(POST);
        CompletableFuture<InvokeResponse> tooLarge = send(POST);
        try (Socket socket = accept()) {
            answer(socket, "HTTP/1.1 204 No Content\r\nSet-Cookie: " + "x".repeat(60_000) + "\r\n\r\n");
            answer(socket, "HTTP/1.1 204 No Content\r\nSet-Cookie: " + "x".repeat(66_000));

            assertThat(large.join().headers().first("set-cookie")).hasSize(60_000);
            assertThatThrownBy(tooLarge::join).hasMessageContaining("larger than 65536 bytes");
        }
    }

    /** As with a timeout that ends at that moment: nobody will read the body. */
    @Test
    void aCancellationWhileTheResponseIsEmittedClosesTheConnection() throws IOException {
        CompletableFuture<Void> emitting = new CompletableFuture<>();
        Disposable caller = connections
                .exchange(target(), POST)
                .doOnNext(response -> {
                    emitting.complete(null);
                    synchronized (this) {
                        // Waits for the cancellation, in the only way that BlockHound accepts.
                    }
                })
                .subscribe();
        try (Socket socket = accept()) {
            synchronized (this) {
                answer(socket, "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\nx\r\n");
                assertThat(emitting).succeedsWithin(LIMIT);
                caller.dispose();
            }

            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    @Test
    void aCancellationClosesTheConnection() throws IOException {
        CompletableFuture<InvokeResponse> call = send(POST);
        try (Socket socket = accept()) {
            answer(socket, "");
            call.cancel(true);

            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200", "nonsense\r\n\r\n"})
    void aRequestWithoutAValidResponseMayHaveBeenExecuted(String response) throws IOException {
        CompletableFuture<InvokeResponse> call = send(POST);
        try (Socket socket = accept()) {
            answer(socket, response);
        }

        assertThatThrownBy(call::join)
                .cause()
                .isInstanceOf(NoResponseException.class)
                .hasMessageContaining("may have been executed");
    }

    @Test
    void aResponseBeforeTheEndOfTheRequestCancelsItsBodyAndEndsTheConnection() throws IOException {
        AtomicBoolean isCancelled = new AtomicBoolean();
        CompletableFuture<InvokeResponse> call = send(
                POST.withBody(MessageBody.stream(Flux.<ByteBuffer>never().doOnCancel(() -> isCancelled.set(true)))));
        try (Socket socket = accept()) {
            assertThat(answer(socket, OK)).contains("transfer-encoding: chunked");

            assertThat(text(call)).isEqualTo("ok");
            assertThat(isCancelled).isTrue();
            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "abcGET /smuggled HTTP/1.1\r\n\r\n"})
    void aBodyWithAnotherLengthThanAnnouncedFailsTheCall(String body) throws IOException {
        CompletableFuture<InvokeResponse> call =
                send(POST.withBody(MessageBody.stream(Flux.just(ISO_8859_1.encode(body)), 3)));
        try (Socket socket = accept()) {
            assertThat(new String(socket.getInputStream().readAllBytes(), ISO_8859_1))
                    .doesNotContain("smuggled");
        }

        assertThatThrownBy(call::join).cause().hasMessageContaining("the 3 that were announced");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a\r\nX-Forged: 1", "a\0"})
    void aQueryCannotLeaveTheRequestLine(String query) {
        assertThatThrownBy(send(POST.withQuery(query))::join)
                .cause()
                .hasMessageContaining("(expected: percent-encoding)");
    }

    @Test
    void aGetWithABodyOfUnknownLengthIsNotChunked() throws IOException {
        CompletableFuture<InvokeResponse> call = send(POST.withVerb("GET").withBody(MessageBody.stream(Flux.empty())));
        try (Socket socket = accept()) {
            assertThat(answer(socket, OK))
                    .doesNotContain("chunked")
                    .contains("host: 127.0.0.1:" + application.getLocalPort());
            assertThat(text(call)).isEqualTo("ok");
        }
    }

    @Test
    void theResponseToHeadHasALengthButNoBody() throws IOException {
        CompletableFuture<InvokeResponse> head = send(POST.withVerb("HEAD"));
        CompletableFuture<InvokeResponse> next = send(POST);
        try (Socket socket = accept()) {
            answer(socket, "HTTP/1.1 200 OK\r\nContent-Length: 7\r\n\r\n");
            answer(socket, OK);

            assertThat(head.join().body().length()).isEqualTo(7);
            assertThat(text(head) + text(next)).isEqualTo("ok");
        }
    }

    @Test
    void aResponseThatIsNotReadHoldsTheApplicationUp() throws Exception {
        int size = 64 << 20;
        AtomicLong written = new AtomicLong();
        CompletableFuture<InvokeResponse> call = send(POST);
        try (Socket socket = accept()) {
            answer(socket, "HTTP/1.1 200 OK\r\nContent-Length: " + size + "\r\n\r\n");
            CompletableFuture<Long> writing = Mono.fromCallable(() -> {
                        while (written.get() < size) {
                            socket.getOutputStream().write(new byte[1 << 16]);
                            written.addAndGet(1 << 16);
                        }
                        return written.get();
                    })
                    .subscribeOn(Schedulers.boundedElastic())
                    .toFuture();
            MessageBody body = call.join().body();
            await().during(Duration.ofMillis(400)).atMost(LIMIT).until(() -> written.get() < size / 2);

            assertThat(body.stream()
                            .reduce(0L, (sum, part) -> sum + part.remaining())
                            .block(LIMIT))
                    .isEqualTo(writing.join());
        }
    }
}
