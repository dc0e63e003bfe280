package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

class StreamingTests {

    private static final int PIECE = 64 << 10;

    private final ApiServerFixture api = new ApiServerFixture();

    @AfterEach
    void stop() {
        api.close();
    }

    private static InvokeResponse streaming(Flux<ByteBuffer> body) {
        return new InvokeResponse(
                200, MessageHeaders.of("content-type", "text/event-stream"), MessageBody.stream(body));
    }

    private static ByteBuffer buffer(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void an_event_is_sent_before_the_next_one_exists() throws IOException {
        Sinks.Many<ByteBuffer> events = Sinks.many().unicast().onBackpressureBuffer();
        api.application = request -> Mono.just(streaming(events.asFlux()));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket,
                    "GET /v1.0/invoke/x/method/events HTTP/1.1\r\nHost: x\r\nAccept: text/event-stream\r\n\r\n");
            assertThat(ApiServerFixture.readUntil(socket, "\r\n\r\n"))
                    .contains("200 OK")
                    .containsIgnoringCase("content-type: text/event-stream");
            for (int i = 0; i < 3; i++) {
                events.tryEmitNext(buffer("data: " + i + "\n\n")).orThrow();
                ApiServerFixture.readUntil(socket, "data: " + i + "\n\n");
            }
            events.tryEmitComplete().orThrow();
            ApiServerFixture.readUntil(socket, "0\r\n\r\n");
        }
    }

    @Test
    void an_incomplete_request_reaches_the_application() throws IOException {
        Sinks.Many<String> pieces = Sinks.many().unicast().onBackpressureBuffer();
        api.application = request -> Mono.just(streaming(request.body().stream()
                .doOnNext(piece -> pieces.tryEmitNext(
                                StandardCharsets.UTF_8.decode(piece.duplicate()).toString())
                        .orThrow())));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket, "POST /v1.0/invoke/x/method/m HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n");
            for (String piece : new String[] {"one", "two"}) {
                ApiServerFixture.write(socket, "3\r\n" + piece + "\r\n");
                ApiServerFixture.readUntil(socket, piece);
            }
            ApiServerFixture.write(socket, "0\r\n\r\n");
            ApiServerFixture.readUntil(socket, "\r\n0\r\n\r\n");
        }
    }

    @Test
    void disconnecting_cancels_a_call_before_its_response() throws IOException {
        AtomicBoolean called = new AtomicBoolean();
        AtomicBoolean cancelled = new AtomicBoolean();
        api.application = request -> Mono.<InvokeResponse>never()
                .doOnSubscribe(any -> called.set(true))
                .doOnCancel(() -> cancelled.set(true));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, "GET /v1.0/invoke/x/method/slow HTTP/1.1\r\nHost: x\r\n\r\n");
            await().atMost(ApiServerFixture.LIMIT).untilTrue(called);
        }
        await().atMost(ApiServerFixture.LIMIT).untilTrue(cancelled);
    }

    @Test
    void disconnecting_cancels_the_body_of_a_response() throws IOException {
        AtomicBoolean cancelled = new AtomicBoolean();
        api.application = request -> Mono.just(
                streaming(Flux.just(buffer("first")).concatWith(Flux.never()).doOnCancel(() -> cancelled.set(true))));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, "GET /v1.0/invoke/x/method/slow HTTP/1.1\r\nHost: x\r\n\r\n");
            ApiServerFixture.readUntil(socket, "first");
        }
        await().atMost(ApiServerFixture.LIMIT).untilTrue(cancelled);
    }

    @Test
    void a_failing_response_body_closes_the_connection() throws IOException {
        api.application = request -> Mono.just(streaming(
                Flux.just(buffer("first")).concatWith(Flux.error(new IllegalStateException("the callee died")))));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, "GET /v1.0/invoke/x/method/half HTTP/1.1\r\nHost: x\r\n\r\n");
            String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(all).contains("first").doesNotEndWith("0\r\n\r\n");
        }
    }

    @Test
    void an_incomplete_request_body_fails() throws IOException {
        AtomicBoolean failed = new AtomicBoolean();
        api.application = request -> request.body()
                .toBytes(1 << 20)
                .doOnError(error -> failed.set(true))
                .map(bytes -> ApiServerFixture.text("complete"));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket, "POST /v1.0/invoke/x/method/m HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\nonly this");
        }
        await().atMost(ApiServerFixture.LIMIT).untilTrue(failed);
    }

    @Test
    void backpressure_of_the_client_reaches_the_application() throws IOException {
        long total = 2000;
        AtomicLong produced = new AtomicLong();
        api.application = request -> Mono.just(streaming(Flux.<ByteBuffer>generate(sink -> {
                    produced.incrementAndGet();
                    sink.next(ByteBuffer.wrap(new byte[PIECE]));
                })
                .take(total)));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket, "GET /v1.0/invoke/x/method/much HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
            InputStream in = socket.getInputStream();
            byte[] bytes = new byte[PIECE];
            long received = 0;
            long most = 0;
            for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
                received += read;
                most = Math.max(most, produced.get() - received / PIECE);
            }
            assertThat(received).isGreaterThan(total * PIECE);
            // 128 buffers wait to be written, and some more fit into the socket buffers.
            assertThat(most).isLessThan(512);
        }
    }

    @Test
    void a_response_may_be_sent_before_the_request_is_complete() throws IOException {
        api.application = request -> {
            request.body().release();
            return Mono.just(ApiServerFixture.text("enough"));
        };
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket, "POST /v1.0/invoke/x/method/m HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\nbegin");
            ApiServerFixture.readUntil(socket, "enough");
            ApiServerFixture.write(socket, "x".repeat(95) + "GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\n\r\n");
            ApiServerFixture.readUntil(socket, "HTTP/1.1 204");
        }
    }

    @Test
    void a_client_that_expects_100_continue_receives_it() throws IOException {
        api.application = request -> request.body()
                .toBytes(100)
                .map(bytes -> ApiServerFixture.text("got " + new String(bytes, StandardCharsets.UTF_8)));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket,
                    "POST /v1.0/invoke/x/method/m HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\n"
                            + "Content-Length: 4\r\n\r\n");
            ApiServerFixture.readUntil(socket, "HTTP/1.1 100 Continue\r\n\r\n");
            ApiServerFixture.write(socket, "body");
            ApiServerFixture.readUntil(socket, "got body");
        }
    }

    @RepeatedTest(8)
    void a_connection_is_reused_after_immediate_and_delayed_responses() throws IOException {
        Mono<InvokeResponse> later =
                Mono.fromCallable(() -> Responses.text(200, "later")).subscribeOn(Schedulers.parallel());
        api.application =
                request -> request.method().contains("later") ? later : Mono.just(Responses.text(200, "at once"));
        api.start();
        Random random = new Random(1);
        try (Socket socket = api.connect()) {
            // Without a buffer, each byte costs a system call.
            InputStream responses = new BufferedInputStream(socket.getInputStream());
            for (int i = 0; i < 1_500; i++) {
                String response = random.nextBoolean() ? "later" : "at once";
                ApiServerFixture.write(
                        socket,
                        "GET /v1.0/invoke/x/method/" + response.replace(" ", "") + " HTTP/1.1\r\nHost: x\r\n\r\n");
                ApiServerFixture.readUntil(responses, "\r\n\r\n" + response);
            }
        }
    }
}
