package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.app.AppChannel;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Responses of an application that do not have the announced length. */
class InvalidResponseTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private @Nullable HttpAppChannel connected;

    @AfterEach
    void close() {
        if (connected != null) {
            connected.close().block(LIMIT);
        }
    }

    private AppChannel connect(ServerSocket application) {
        HttpAppChannel channel = new HttpAppChannel(() -> URI.create("http://127.0.0.1:" + application.getLocalPort()));
        connected = channel;
        return channel;
    }

    private static InvokeResponse response(AppChannel channel, InvokeRequest request) {
        return Objects.requireNonNull(channel.invoke(request).block(LIMIT));
    }

    private static String text(InvokeResponse response) {
        byte[] body = response.body().toBytes(1 << 20).block(LIMIT);
        return new String(Objects.requireNonNull(body), StandardCharsets.UTF_8);
    }

    @Test
    void aTruncatedResponseFailsTheCall() throws Exception {
        try (ServerSocket application = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Mono<Void> server = Mono.<Void>fromCallable(() -> {
                        try (Socket caller = application.accept()) {
                            caller.getInputStream().read(new byte[4096]);
                            caller.getOutputStream()
                                    .write(ascii("HTTP/1.1 200 OK\r\nContent-Length: 999\r\n\r\n\"ok\""));
                        }
                        return null;
                    })
                    .subscribeOn(Schedulers.boundedElastic())
                    .cache();
            server.subscribe();
            AppChannel channel = connect(application);

            assertThatThrownBy(() -> response(channel, new InvokeRequest("orders", "GET", "report")))
                    .hasMessageContaining("the connection was closed during the response");
            server.block(LIMIT);
        }
    }

    /**
     * Otherwise a caller could receive a forged response that the application sent after the announced length of
     * another one.
     */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "more",
                "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nfake",
                "HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n"
            })
    void dataAfterAResponseIsNotReadAsTheNextResponse(String excess) throws Exception {
        try (ServerSocket application = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Mono.<Void>fromRunnable(() -> respondAll(application, excess))
                    .subscribeOn(Schedulers.boundedElastic())
                    .subscribe();
            AppChannel channel = connect(application);
            for (String path : List.of("a", "b", "c")) {
                assertThat(text(response(channel, new InvokeRequest("orders", "POST", path))))
                        .isEqualTo("/" + path);
            }
        }
    }

    /** Responds to each request with its path and excess data, until the socket is closed. */
    private static void respondAll(ServerSocket application, String excess) {
        try {
            while (true) {
                Socket caller = application.accept();
                Mono.<Void>fromCallable(() -> {
                            byte[] request = new byte[4096];
                            for (int read = caller.getInputStream().read(request);
                                    read > 0;
                                    read = caller.getInputStream().read(request)) {
                                String path = new String(request, 0, read, StandardCharsets.US_ASCII).split(" ")[1];
                                caller.getOutputStream()
                                        .write(ascii("HTTP/1.1 200 OK\r\nContent-Length: " + path.length() + "\r\n\r\n"
                                                + path + excess));
                            }
                            caller.close();
                            return null;
                        })
                        .subscribeOn(Schedulers.boundedElastic())
                        .subscribe();
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private static byte[] ascii(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
