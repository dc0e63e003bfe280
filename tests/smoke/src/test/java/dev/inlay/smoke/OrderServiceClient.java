package dev.inlay.smoke;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/** An HTTP client for a local server, with shortcuts for the API of order-service. */
final class OrderServiceClient {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /**
     * Below the ports that the system, {@code inlay run} and the tests of other modules take while a program starts, and apart from
     * those of the other JVM with tests.
     */
    private static final AtomicInteger NEXT_PORT = new AtomicInteger(6000 + Integer.getInteger("inlay.fork", 1) * 500);

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int port;

    OrderServiceClient(int port) {
        this.port = port;
    }

    static int freePort() {
        try (ServerSocket socket = new ServerSocket(NEXT_PORT.getAndIncrement())) {
            return socket.getLocalPort();
        } catch (BindException inUse) {
            return freePort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    HttpResponse<String> get(String path) {
        return send(request(path).GET());
    }

    HttpResponse<String> delete(String path) {
        return send(request(path).DELETE());
    }

    HttpResponse<String> post(String path, String body) {
        return send(request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(body)));
    }

    HttpResponse<String> put(String path, String body) {
        return send(request(path).header("Content-Type", "application/json").PUT(BodyPublishers.ofString(body)));
    }

    /** Returns the stored order as JSON, or an empty string if there is none. */
    String order() {
        return get("/order").body();
    }

    HttpResponse<String> place(String orderId) {
        return post("/neworder", "{\"data\":{\"orderId\":" + orderId + "}}");
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT);
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
