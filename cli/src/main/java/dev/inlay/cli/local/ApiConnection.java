package dev.inlay.cli.local;

import dev.inlay.cli.registry.RegisteredApp;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The HTTP API of a runtime, on a port of the loopback address, on a Unix domain socket, or through another transport. Thread-safe. */
public final class ApiConnection {

    /** Takes a request to the runtime, whatever the host and the port in its address are. */
    public interface Transport {
        ApiResponse send(HttpRequest request, byte[] body) throws FailedRequestException;
    }

    private final int port;
    private final String token;
    private final Transport transport;

    private ApiConnection(int port, Map<String, String> environment, Transport transport) {
        this.port = port;
        this.token = environment.getOrDefault("DAPR_API_TOKEN", "");
        this.transport = transport;
    }

    /** Connects to an application that {@code inlay run} has started. */
    public static ApiConnection toApp(RegisteredApp app, Map<String, String> environment)
            throws FailedRequestException {
        if (app.ports().http() == 0) {
            throw new FailedRequestException("app ID " + app.appId()
                    + " has no API (expected: INLAY_API_ENABLED is not set to false in its environment)");
        }
        return toPort(
                app.ports().http(),
                "the API of " + app.appId() + " does not answer on port "
                        + app.ports().http()
                        + " (expected: an application that has started, with Inlay's starter or a sidecar;"
                        + " -u DIR if it was started with a Unix domain socket)"
                        + (app.logFile().isEmpty() ? "" : ". See: inlay logs " + app.appId()),
                environment);
    }

    /** @param unreachable the message if nothing answers */
    public static ApiConnection toPort(int port, String unreachable, Map<String, String> environment) {
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        return new ApiConnection(port, environment, (request, body) -> {
            try {
                HttpResponse<String> response = client.send(request, BodyHandlers.ofString());
                return new ApiResponse(response.statusCode(), response.body());
            } catch (HttpTimeoutException e) {
                throw new FailedRequestException("the API has not answered within "
                        + request.timeout().orElse(Duration.ZERO).toSeconds()
                        + " seconds; the request may still take effect. The log of the application may say why");
            } catch (IOException e) {
                throw new FailedRequestException(unreachable);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new FailedRequestException("interrupted");
            }
        });
    }

    public static ApiConnection through(Transport transport) {
        return new ApiConnection(0, Map.of(), transport);
    }

    /** @param folder as in {@code inlay run --unix-domain-socket} */
    public static ApiConnection toSocket(Path folder, String appId, Map<String, String> environment) {
        return new ApiConnection(0, environment, (request, body) -> {
            Path socket = folder.resolve("dapr-" + appId + "-http.socket");
            try {
                return UnixSocketClient.send(socket, request, body);
            } catch (IOException e) {
                throw new FailedRequestException(
                        "the socket " + socket + " does not answer: " + e.getMessage()
                                + " (expected: a running application, and the same folder as in inlay run --unix-domain-socket)");
            }
        });
    }

    /**
     * Sends a request, and returns the response whatever its status is.
     *
     * @param path encoded, with the query and without the first slash
     * @param timeout null for none; a socket never has one
     */
    public ApiResponse send(String verb, String path, String contentType, byte[] body, @Nullable Duration timeout)
            throws FailedRequestException {
        try {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
                    .header("content-type", contentType)
                    .method(verb.toUpperCase(Locale.ROOT), BodyPublishers.ofByteArray(body));
            if (!token.isEmpty()) {
                request.header("dapr-api-token", token);
            }
            if (timeout != null) {
                request.timeout(timeout);
            }
            return transport.send(request.build(), body);
        } catch (IllegalArgumentException e) {
            throw new FailedRequestException("invalid request: " + e.getMessage());
        }
    }

    /** Encodes a segment of a path, or a value of a query. */
    public static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
