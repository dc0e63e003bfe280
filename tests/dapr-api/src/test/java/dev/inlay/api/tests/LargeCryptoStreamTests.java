package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.process.ChildProcess;
import io.dapr.v1.DaprCryptoProtos.EncryptRequest;
import io.dapr.v1.DaprCryptoProtos.EncryptResponse;
import io.dapr.v1.DaprGrpc;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;

/** A runtime in a process with 32 MiB of heap, and streams of eight times that size. */
@Tag("slow")
class LargeCryptoStreamTests {

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int PIECE = 256 << 10;
    private static final int PIECES = 1 << 10;
    private static final long SIZE = (long) PIECE * PIECES;

    @TempDir
    static Path folder;

    private static ChildProcess server;
    private static ManagedChannel channel;

    /** Serves the gRPC API and uses the clients. Writes its port and their results to files. */
    static final class Server {

        private Server() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            Path folder = Path.of(arguments[0]);
            CryptoTarget target = new CryptoTarget(Path.of(arguments[1]));
            Files.move(Files.writeString(folder.resolve("new"), "" + target.grpcPort()), folder.resolve("port"));

            CryptoClient crypto = target.client();
            EncryptOptions options = EncryptOptions.of("aes", KeyWrapAlgorithm.A256KW);
            Flux<ByteBuffer> zeros = Flux.range(0, PIECES).map(number -> ByteBuffer.allocate(PIECE));
            Long streamed = crypto.decrypt("vault", crypto.encrypt("vault", options, zeros))
                    .reduce(0L, (sum, buffer) -> sum + buffer.remaining())
                    .block();
            Path file = folder.resolve("zeros");
            try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
                sparse.setLength(SIZE);
            }
            try (InputStream in = Files.newInputStream(file)) {
                crypto.blocking().encrypt("vault", options, in, OutputStream.nullOutputStream());
            }
            Files.move(Files.writeString(folder.resolve("new"), "" + streamed), folder.resolve("streamed"));
            Thread.currentThread().join();
        }
    }

    @BeforeAll
    static void start() throws IOException {
        List<String> command = ChildProcess.javaCommand(
                List.of("-Xmx32m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"),
                Server.class,
                folder.toString(),
                CryptoTarget.KEYS.toString());
        server = ChildProcess.start(command, Map.of(), folder.resolve("output"));
        server.awaitReady(() -> Files.exists(folder.resolve("port")));
        channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", Integer.parseInt(Files.readString(folder.resolve("port"))))
                .usePlaintext()
                .build();
    }

    @AfterAll
    static void stop() {
        if (channel != null) {
            channel.shutdownNow();
        }
        server.close();
    }

    @Test
    void theClientsPassThem() {
        Awaitility.await().atMost(LIMIT).until(() -> Files.exists(folder.resolve("streamed")));

        assertThat(folder.resolve("streamed")).hasContent("" + SIZE);
    }

    @Test
    void aCallerWhoDoesNotReadIsHeldUpAndGetsEverythingLater() {
        ClientCall<EncryptRequest, EncryptResponse> call =
                channel.newCall(DaprGrpc.getEncryptAlpha1Method(), CallOptions.DEFAULT);
        Caller caller = new Caller(call);
        call.start(caller, new Metadata());

        AtomicInteger seen = new AtomicInteger();
        Awaitility.await()
                .atMost(LIMIT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> seen.getAndSet(caller.sent.get()) == seen.get() && seen.get() > 1);
        assertThat(seen).hasValueLessThan(PIECES / 2);

        call.request(Integer.MAX_VALUE);
        assertThat(caller.end).succeedsWithin(LIMIT).isEqualTo(Status.Code.OK);
        assertThat(caller.received).hasValueBetween(SIZE, SIZE + SIZE / 1_000);
    }

    /** Sends as fast as the server takes it. */
    private static final class Caller extends ClientCall.Listener<EncryptResponse> {

        final AtomicInteger sent = new AtomicInteger();
        final AtomicLong received = new AtomicLong();
        final CompletableFuture<Status.Code> end = new CompletableFuture<>();

        private final ClientCall<EncryptRequest, ?> call;

        Caller(ClientCall<EncryptRequest, ?> call) {
            this.call = call;
        }

        @Override
        public void onReady() {
            while (sent.get() < PIECES && call.isReady()) {
                int number = sent.getAndIncrement();
                EncryptRequest piece = CryptoApiContract.piece(number, new byte[PIECE]);
                call.sendMessage(
                        number == 0
                                ? piece.toBuilder()
                                        .setOptions(CryptoApiContract.AES)
                                        .build()
                                : piece);
                if (number == PIECES - 1) {
                    call.halfClose();
                }
            }
        }

        @Override
        public void onMessage(EncryptResponse response) {
            received.addAndGet(response.getPayload().getData().size());
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            end.complete(status.getCode());
        }
    }

    @Test
    void aCallWithoutAFirstMessageIsEnded() {
        assertThatThrownBy(() -> ReactiveCalls.bidirectional(channel, DaprGrpc.getEncryptAlpha1Method(), Flux.never())
                        .blockLast(Calls.TIMEOUT))
                .hasMessageStartingWith("INVALID_ARGUMENT: invalid request: error waiting for first message");
    }
}
