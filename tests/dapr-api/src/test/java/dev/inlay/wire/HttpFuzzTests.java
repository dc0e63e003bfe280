package dev.inlay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.error.ErrorCatalogue;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.testkit.internal.wire.WireSetup;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.util.ResourceLeakDetector;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Sends random and invalid requests to the HTTP API. For each of them the server must respond or close the connection.
 * Server errors must be known errors of the catalogue, no buffer may leak, and no event loop may block (verified by
 * BlockHound).
 *
 * <p>Set {@code -Dinlay.fuzz.cases=100000} for a longer run, and {@code -Dinlay.fuzz.seed} to repeat one.
 */
@Tag("slow")
class HttpFuzzTests {

    private static final int CASES = Integer.getInteger("inlay.fuzz.cases", 1000);
    private static final long SEED = Long.getLong("inlay.fuzz.seed", Long.getLong("inlay.seed", 1));
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final Set<String> KNOWN_ERRORS =
            ErrorCatalogue.all().map(ErrorCode::code).collect(Collectors.toSet());

    @TempDir
    private Path folder;

    @Test
    void respondsWithAKnownErrorOrClosesTheConnection() throws IOException {
        System.out.println("Fuzzing the HTTP API: " + CASES + " cases, -Dinlay.fuzz.seed=" + SEED);
        ListAppender<ILoggingEvent> log =
                captureLog("io.netty.util.ResourceLeakDetector", HttpApiServer.class.getName());
        Random random = new Random(SEED);
        try (InlayTarget target =
                new InlayTarget(folder, WireSetup.parse("@ resources: stores.yaml"), HttpFuzzTests::echo)) {
            for (int i = 0; i < CASES; i++) {
                HttpRequestFuzzer.Request request = new HttpRequestFuzzer(random).next();
                verifyResponse(send(target, request), i, request.bytes());
            }
            provokeLeakReports();
        }
        assertThat(log.list)
                .as("seed %d", SEED)
                .filteredOn(event -> event.getLevel() == Level.ERROR)
                .extracting(ILoggingEvent::getFormattedMessage)
                .isEmpty();
    }

    /** An application without a network connection, because the test covers only connections to the API. */
    private static Mono<InvokeResponse> echo(InvokeRequest request) {
        return request.body()
                .toBytes(1 << 20)
                .map(body -> new InvokeResponse(200, MessageHeaders.empty(), MessageBody.of(body)));
    }

    private static ListAppender<ILoggingEvent> captureLog(String... loggers) {
        ListAppender<ILoggingEvent> appender = new ListAppender<>();
        appender.start();
        for (String logger : loggers) {
            ((Logger) LoggerFactory.getLogger(logger)).addAppender(appender);
        }
        assertThat(ResourceLeakDetector.getLevel()).isEqualTo(ResourceLeakDetector.Level.PARANOID);
        return appender;
    }

    /** Netty reports leaked buffers when it allocates new ones after a garbage collection. */
    private static void provokeLeakReports() {
        for (int i = 0; i < 20; i++) {
            System.gc();
            PooledByteBufAllocator.DEFAULT.buffer(16).release();
        }
    }

    /** Returns everything that the server sends until it closes the connection. */
    private static String send(InlayTarget target, HttpRequestFuzzer.Request request) throws IOException {
        try (Socket socket = new Socket(target.api().getAddress(), target.api().getPort())) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            try {
                socket.getOutputStream().write(request.bytes());
                if (!request.complete()) {
                    // Otherwise the server would wait for the rest of the request.
                    socket.shutdownOutput();
                }
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
            } catch (SocketTimeoutException e) {
                return "TIMEOUT";
            } catch (IOException closedEarly) {
                return "";
            }
        }
    }

    private static void verifyResponse(String response, int index, byte[] request) {
        String requestText = new String(request, StandardCharsets.ISO_8859_1);
        assertThat(response)
                .as("case %d of seed %d timed out:%n%s", index, SEED, requestText)
                .isNotEqualTo("TIMEOUT");
        if (response.isEmpty()) {
            return;
        }
        assertThat(response)
                .as("case %d of seed %d:%n%s", index, SEED, requestText)
                .startsWith("HTTP/");
        int status = Integer.parseInt(response.substring(9, 12));
        boolean hasBody = !requestText.startsWith("HEAD ");
        if (status >= 500 && hasBody) {
            String code = errorCode(response);
            assertThat(KNOWN_ERRORS)
                    .as("case %d of seed %d got %s:%n%s", index, SEED, response, requestText)
                    .contains(code);
            assertThat(code)
                    .as("case %d of seed %d got %s:%n%s", index, SEED, response, requestText)
                    .isNotEqualTo(CommonError.INTERNAL.code());
        }
    }

    private static String errorCode(String response) {
        int body = response.indexOf("\r\n\r\n{");
        if (body < 0) {
            return "none";
        }
        int end = response.indexOf("HTTP/1.1 ", body);
        String json = response.substring(body + 4, end < 0 ? response.length() : end);
        Map<?, ?> error = JsonCodec.standard().decode(json.getBytes(StandardCharsets.ISO_8859_1), Map.class);
        return error == null ? "none" : String.valueOf(error.get("errorCode"));
    }
}
