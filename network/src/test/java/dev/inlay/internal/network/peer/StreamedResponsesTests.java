package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.network.app.HttpAppChannel;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/** Streaming a response of any size through two runtimes uses bounded memory. */
class StreamedResponsesTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final int PIECE = 1 << 20;
    private static final int PIECES = 96;
    private static final AppIdentity CALLEE = new AppIdentity("callee", "");

    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong read = new AtomicLong();
    private final AtomicLong maximum = new AtomicLong();

    @Test
    void aResponseIsReadFromTheApplicationAsFastAsItsCallerReads() throws Exception {
        LoopResources loops = LoopResources.create("streams", 2, true);
        try (ServerSocket application = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Mono.fromRunnable(() -> response(application))
                    .subscribeOn(Schedulers.boundedElastic())
                    .subscribe();
            HttpAppChannel channel =
                    new HttpAppChannel(() -> URI.create("http://127.0.0.1:" + application.getLocalPort()));
            PeerServer server = new PeerServer(
                    CALLEE,
                    new InetSocketAddress("127.0.0.1", 0),
                    () -> channel,
                    loops,
                    PeerCredentials.plaintext(),
                    4 << 20,
                    AccessControl.none(),
                    Telemetry.none(),
                    TimeSource.system(),
                    null);
            int port = Objects.requireNonNull(server.start().block(LIMIT));
            PeerTransport transport = new PeerTransport(
                    loops, PeerCredentials.plaintext(), 4 << 20, JsonCodec.standard(), TimeSource.system());
            InvokeRequest request =
                    new InvokeRequest("callee", "GET", "much").withHeader(CallerHeaders.CALLER_APP_ID, "caller");
            transport
                    .call(new PeerAddress("127.0.0.1", port), CALLEE, request)
                    .flatMapMany(response -> response.body().stream())
                    .doOnNext(bytes ->
                            maximum.accumulateAndGet(sent.get() - read.addAndGet(bytes.remaining()), Math::max))
                    .blockLast(LIMIT);
            transport.close();
            server.stop(Duration.ZERO).block(LIMIT);
            channel.close().block(LIMIT);
        } finally {
            loops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT);
        }
        assertThat(read.get()).isEqualTo((long) PIECE * PIECES);
        assertThat(maximum.get()).isLessThan(16L << 20);
    }

    private void response(ServerSocket application) {
        try (Socket caller = application.accept()) {
            caller.getInputStream().read(new byte[4096]);
            OutputStream out = caller.getOutputStream();
            out.write(ascii("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"));
            for (int i = 0; i < PIECES; i++) {
                out.write(ascii(Integer.toHexString(PIECE) + "\r\n"));
                out.write(new byte[PIECE]);
                out.write(ascii("\r\n"));
                sent.addAndGet(PIECE);
            }
            out.write(ascii("0\r\n\r\n"));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
