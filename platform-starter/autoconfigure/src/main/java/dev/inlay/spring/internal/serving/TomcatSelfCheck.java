package dev.inlay.spring.internal.serving;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tries a connection in memory before a call depends on it: {@link TomcatLinkage} cannot notice that a patch of Tomcat behaves differently.
 * Tomcat answers {@code OPTIONS *} itself, so no filter or controller of the application sees the check. Blocks.
 */
final class TomcatSelfCheck {

    private static final String REQUEST = "OPTIONS * HTTP/1.1\r\nHost: localhost\r\n";

    private final MemoryPipe requests;
    private final MemoryPipe responses;
    private final Duration timeout;

    /** @param timeout of each wait for Tomcat */
    TomcatSelfCheck(MemoryPipe requests, MemoryPipe responses, Duration timeout) {
        this.requests = requests;
        this.responses = responses;
        this.timeout = timeout;
    }

    /**
     * Checks that Tomcat reads a request with a body, answers, waits for the next request, and closes the connection when it is asked to.
     *
     * @throws IOException if Tomcat does not, with what it has done instead
     */
    void run() throws IOException {
        try {
            String first = exchange(REQUEST + "Content-Length: 2\r\n\r\nok");
            // A connector can have keep-alive switched off.
            if (!first.toLowerCase(Locale.ROOT).contains("\r\nconnection: close")) {
                exchange(REQUEST + "Connection: close\r\n\r\n");
            }
            if (read() != null) {
                throw new IOException("it has sent more than it was asked for");
            }
        } finally {
            requests.closeWriter();
            responses.closeReader();
        }
    }

    /** Returns the header of the response, which has no body. */
    private String exchange(String request) throws IOException {
        requests.write(StandardCharsets.ISO_8859_1.encode(request), MemoryPipe.CAPACITY);
        StringBuilder header = new StringBuilder();
        while (header.indexOf("\r\n\r\n") < 0 && header.length() < MemoryPipe.CAPACITY) {
            ByteBuffer part = read();
            if (part == null) {
                throw new IOException("it has closed the connection without a response");
            }
            header.append(StandardCharsets.ISO_8859_1.decode(part));
        }
        String response = header.toString();
        if (!response.startsWith("HTTP/1.1 200") || !response.endsWith("\r\n\r\n")) {
            throw new IOException(
                    "it has responded with '" + response.lines().findFirst().orElse("") + "'");
        }
        return response;
    }

    /** Null at the end of the connection. */
    private @Nullable ByteBuffer read() throws IOException {
        CompletableFuture<Boolean> readable = new CompletableFuture<>();
        responses.whenReadable(() -> readable.complete(true));
        // It ignores an interrupt: the result serves all later calls, also if the first one is cancelled.
        if (!readable.completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
                .join()) {
            throw new IOException("it has been silent for " + timeout.toMillis() + " ms");
        }
        return responses.read(MemoryPipe.CAPACITY);
    }
}
