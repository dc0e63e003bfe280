package dev.inlay.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.testkit.internal.daprd.Daprd;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * Calls pass through daprd, the Inlay sidecar, an application with the starter and another daprd. Each application
 * forwards the call to the next one through its own runtime. Requires the environment variable {@code DAPR_BIN}.
 */
class MixedRuntimesTests {

    private static final Duration LIMIT = Duration.ofMinutes(1);
    private static final int CHUNK_SIZE = 64 << 10;

    /** The number of chunks before the pause; see {@link #bodyWithPause}. */
    private static final int CHUNKS_BEFORE_PAUSE = 4;

    /** The number of chunks after the pause: twice the default size of a body that a runtime holds in memory. */
    private static final int CHUNKS_AFTER_PAUSE = 128;

    private static final String BODY_CHECKSUM =
            Objects.requireNonNull(checksum(Flux.concat(body(CHUNKS_BEFORE_PAUSE), body(CHUNKS_AFTER_PAUSE)))
                    .block());

    private static final String MAX_BODY_SIZE = "--max-body-size=" + 2 * CHUNK_SIZE * CHUNKS_AFTER_PAUSE;

    @TempDir
    private Path folder;

    @SuppressWarnings("NullAway.Init")
    private TestRuntimes runtimes;

    private final Sinks.Empty<Void> requestStarted = Sinks.empty();
    private final Sinks.Empty<Void> responseStarted = Sinks.empty();

    @BeforeEach
    void open() throws Exception {
        Toolchain.assume(
                System.getenv("DAPR_BIN") != null,
                "skipped: set DAPR_BIN to the path of a daprd binary to test interoperability with it");
        runtimes = new TestRuntimes(folder);
    }

    @AfterEach
    void close() throws Exception {
        if (runtimes != null) {
            runtimes.close();
        }
    }

    private static Flux<byte[]> body(int chunks) {
        return Flux.range(0, chunks).map(number -> {
            byte[] chunk = new byte[CHUNK_SIZE];
            for (int i = 0; i < CHUNK_SIZE; i++) {
                chunk[i] = (byte) (number * 31 + i);
            }
            return chunk;
        });
    }

    /** Returns a body that pauses after the first chunks until the sink completes. */
    private static Flux<byte[]> bodyWithPause(Sinks.Empty<Void> continuation) {
        return body(CHUNKS_BEFORE_PAUSE).concatWith(continuation.asMono().thenMany(body(CHUNKS_AFTER_PAUSE)));
    }

    private static Mono<String> checksum(Publisher<byte[]> body) {
        CRC32 crc = new CRC32();
        return Flux.from(body)
                .reduce(0L, (length, bytes) -> {
                    crc.update(bytes);
                    return length + bytes.length;
                })
                .map(length -> length + " bytes, CRC " + crc.getValue());
    }

    /**
     * Handles the request in the last application. The client sends the rest of the request only after its start has
     * arrived here, and the response continues only after its start has arrived at the client, so the test fails if a
     * runtime buffers a body.
     */
    private Publisher<Void> handle(HttpServerRequest request, HttpServerResponse response) {
        return checksum(request.receive().asByteArray().doOnNext(bytes -> requestStarted.tryEmitEmpty()))
                .flatMapMany(received -> response.status(received.equals(BODY_CHECKSUM) ? 200 : 400)
                        .sendByteArray(bodyWithPause(responseStarted)));
    }

    private Daprd daprd(String appId, int appPort, String... flags) throws Exception {
        return runtimes.start(withFlags(runtimes.daprd(appId).appPort(appPort).flag(MAX_BODY_SIZE), flags));
    }

    private Daprd sidecar(String appId, int appPort, String... flags) throws Exception {
        return runtimes.start(withFlags(runtimes.sidecar(appId).appPort(appPort).flag(MAX_BODY_SIZE), flags));
    }

    private static Daprd.Builder withFlags(Daprd.Builder builder, String... flags) {
        for (String flag : flags) {
            builder.flag(flag);
        }
        return builder;
    }

    @Test
    void streamsBodiesInBothDirections() throws Exception {
        HttpForwarder first = runtimes.closeLater(HttpForwarder.forwarding());
        HttpForwarder second = runtimes.closeLater(HttpForwarder.forwarding());
        HttpForwarder fourth = runtimes.closeLater(HttpForwarder.withHandler(this::handle));
        Daprd daprd = daprd("first", first.port());
        Daprd sidecar = sidecar("second", second.port());
        runtimes.embedded(ForwardingApplication.class, "third", "--inlay.max-body-size=4MB");
        daprd("fourth", fourth.port());
        first.forwardTo(daprd.httpPort(), "second");
        second.forwardTo(sidecar.httpPort(), "third");

        String result = HttpClient.create()
                .headers(headers -> headers.set("content-type", "application/octet-stream"))
                .post()
                .uri(daprd.uri("/v1.0/invoke/first/method/pass"))
                .send((request, outbound) -> outbound.sendByteArray(bodyWithPause(requestStarted)))
                .response((response, body) -> checksum(
                                body.asByteArray().doOnNext(bytes -> responseStarted.tryEmitEmpty()))
                        .map(checksum -> response.status().code() + ": " + checksum))
                .blockLast(LIMIT);
        assertThat(result).isEqualTo("200: " + BODY_CHECKSUM);
    }

    @Test
    void forwardsGrpcCallsAndStreams() throws Exception {
        GrpcForwarder first = runtimes.closeLater(new GrpcForwarder("first"));
        GrpcForwarder second = runtimes.closeLater(new GrpcForwarder("second"));
        GrpcForwarder fourth = runtimes.closeLater(new GrpcForwarder("fourth"));
        Daprd daprd = daprd("first", first.port(), "--app-protocol=grpc");
        Daprd sidecar = sidecar("second", second.port(), "--app-protocol=grpc");
        EmbeddedApplication embedded = runtimes.embedded(ForwardingApplication.class, "third");
        daprd("fourth-grpc", fourth.port(), "--app-protocol=grpc");
        first.forwardTo(daprd.grpcPort(), "second", "second");
        second.forwardTo(sidecar.grpcPort(), "third", "fourth-grpc");

        ManagedChannel channel = GrpcForwarder.connect(daprd.grpcPort());
        ManagedChannel toEmbedded = GrpcForwarder.connect(embedded.grpcPort());
        try {
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(GrpcForwarder.say(channel, "first", "hello"))
                            .isEqualTo("hello at fourth via third via second via first"));
            talk(toEmbedded);
        } finally {
            channel.shutdownNow();
            toEmbedded.shutdownNow();
        }
    }

    /** Calls a bidirectional streaming method, and waits for each response before it sends the next message. */
    private static void talk(ManagedChannel embedded) throws Exception {
        BlockingQueue<String> responses = new LinkedBlockingQueue<>();
        StreamObserver<String> requests = ClientCalls.asyncBidiStreamingCall(
                GrpcForwarder.withAppId(embedded, "first").newCall(GrpcForwarder.TALK, CallOptions.DEFAULT),
                new StreamObserver<>() {
                    @Override
                    public void onNext(String text) {
                        responses.add(text);
                    }

                    @Override
                    public void onError(Throwable error) {
                        responses.add(error.toString());
                    }

                    @Override
                    public void onCompleted() {
                        responses.add("(completed)");
                    }
                });
        for (int number = 0; number < 100; number++) {
            requests.onNext("text " + number);
            assertThat(responses.poll(30, TimeUnit.SECONDS))
                    .isEqualTo("text " + number + " at fourth via second via first");
        }
        requests.onCompleted();
        assertThat(responses.poll(30, TimeUnit.SECONDS)).isEqualTo("(completed)");
    }
}
