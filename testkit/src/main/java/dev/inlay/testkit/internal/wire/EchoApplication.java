package dev.inlay.testkit.internal.wire;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.network.http.HttpServers;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * The application behind a runtime in a test. It responds with the request it received, as JSON: {@code method}, {@code
 * path} with query, {@code headers} and {@code body}. The response to {@code /status/<code>}, and that of an actor's method
 * {@code status-<code>}, has that status, the header field {@code x-app: 1} and the body <code>{"app":"says"}</code>.
 */
public final class EchoApplication implements AutoCloseable {

    private static final Pattern STATUS = Pattern.compile("(?:/actors/.*/method/status-|/status/)(\\d{3}).*");

    private final DisposableServer server;

    /** Starts an application without actors. */
    public EchoApplication() {
        this(List.of());
    }

    /**
     * Starts it on a free port of the loopback interface. Blocks until it listens.
     *
     * @param actorTypes the actor types that it hosts
     */
    public EchoApplication(List<String> actorTypes) {
        this.server = HttpServers.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> answer(request, response, actorTypes))
                .bindNow();
    }

    public InetSocketAddress address() {
        return (InetSocketAddress) server.address();
    }

    /** The status that a path asks for; 0 if it does not. */
    public static int statusOf(String path) {
        Matcher status = STATUS.matcher(path);
        return status.matches() ? Integer.parseInt(status.group(1)) : 0;
    }

    private static Publisher<Void> answer(
            HttpServerRequest request, HttpServerResponse response, List<String> actorTypes) {
        String uri = request.uri();
        boolean isConfiguration = uri.equals("/dapr/config") && !actorTypes.isEmpty();
        if (uri.startsWith("/dapr/") && !isConfiguration) {
            return response.sendNotFound();
        }
        response.header(HttpHeaderNames.CONTENT_TYPE, "application/json");
        if (isConfiguration) {
            return response.sendByteArray(Mono.just(JsonCodec.standard().encode(Map.of("entities", actorTypes))));
        }
        int status = statusOf(uri);
        if (status > 0) {
            response.status(status).header("x-app", "1");
            return status == 204
                    ? response.send()
                    : response.sendByteArray(Mono.just("{\"app\":\"says\"}".getBytes(StandardCharsets.UTF_8)));
        }
        Mono<byte[]> echo = request.receive()
                .asByteArray()
                .collect(ByteArrayOutputStream::new, ByteArrayOutputStream::writeBytes)
                .map(body -> body.toString(StandardCharsets.ISO_8859_1))
                .map(body -> JsonCodec.standard().encode(describe(request, body)));
        return response.sendByteArray(echo);
    }

    private static Map<String, Object> describe(HttpServerRequest request, String body) {
        Map<String, Object> told = new LinkedHashMap<>();
        told.put("method", request.method().name());
        told.put("path", request.uri());
        told.put("headers", fields(request.requestHeaders()));
        told.put("body", body);
        return told;
    }

    private static Map<String, String> fields(HttpHeaders headers) {
        Map<String, String> fields = new TreeMap<>();
        headers.forEach(field ->
                fields.merge(field.getKey().toLowerCase(Locale.ROOT), field.getValue(), (a, b) -> a + ", " + b));
        return fields;
    }

    @Override
    public void close() {
        server.disposeNow(Duration.ofMinutes(1));
    }
}
