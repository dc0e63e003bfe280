package dev.inlay.wire;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.testkit.process.ChildProcess;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.util.ResourceLeakDetector;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

/**
 * Service invocation streams a body of 1 GiB in both directions through a process with 48 MiB of heap and 32 MiB of
 * direct memory, which cannot buffer a significant part of the body.
 */
@Tag("slow")
class HttpStreamingTests {

    private static final int CHUNK_SIZE = 64 << 10;
    private static final Duration LIMIT = Duration.ofMinutes(5);

    private final ResourceLeakDetector.Level defaultLevel = ResourceLeakDetector.getLevel();

    /** Tracking each of the hundreds of thousands of buffers would make the test slow. */
    @BeforeEach
    void reduceLeakDetection() {
        ResourceLeakDetector.setLevel(ResourceLeakDetector.Level.SIMPLE);
    }

    @AfterEach
    void restoreLeakDetection() {
        ResourceLeakDetector.setLevel(defaultLevel);
    }

    @ParameterizedTest
    @CsvSource({"false, 1024", "true, 256"})
    void streamsABodyThatIsMuchLargerThanTheMemory(boolean hasContentLength, int mebibytes) throws Exception {
        long total = (long) mebibytes << 20;
        DisposableServer echo = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> response.send(request.receive().retain()))
                .bindNow();
        Process child = startChild(((InetSocketAddress) echo.address()).getPort());
        try {
            long received = roundTrip(readPort(child), hasContentLength, total);
            assertThat(received).isEqualTo(total);
            child.getOutputStream().close();
            assertThat(child.waitFor()).isZero();
        } finally {
            child.destroyForcibly();
            echo.disposeNow(Duration.ofMinutes(1));
        }
    }

    private static int readPort(Process child) throws IOException {
        BufferedReader output =
                new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.UTF_8));
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            if (line.startsWith(LowMemoryRuntime.PORT_PREFIX)) {
                return Integer.parseInt(line.substring(LowMemoryRuntime.PORT_PREFIX.length()));
            }
        }
        throw new IOException("the process exited without printing its port");
    }

    private static Process startChild(int applicationPort) throws IOException {
        return new ProcessBuilder(ChildProcess.javaCommand(
                        List.of("-Xmx48m", "-XX:MaxDirectMemorySize=32m", "-XX:+ExitOnOutOfMemoryError"),
                        LowMemoryRuntime.class,
                        String.valueOf(applicationPort)))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Sends a body of the given size, and returns the size of the response body. */
    private static long roundTrip(int port, boolean hasContentLength, long total) {
        byte[] chunk = new byte[CHUNK_SIZE];
        Flux<ByteBuf> body = Flux.range(0, (int) (total / CHUNK_SIZE)).map(index -> Unpooled.wrappedBuffer(chunk));
        Long received = HttpClient.create()
                .headers(headers -> {
                    if (hasContentLength) {
                        headers.set("content-length", total);
                    }
                })
                .post()
                .uri("http://127.0.0.1:" + port + "/v1.0/invoke/app/method/echo")
                .send(body)
                .response((response, content) -> {
                    assertThat(response.status().code()).isEqualTo(200);
                    return content.map(ByteBuf::readableBytes);
                })
                .reduce(0L, Long::sum)
                .block(LIMIT);
        return received == null ? 0 : received;
    }
}
