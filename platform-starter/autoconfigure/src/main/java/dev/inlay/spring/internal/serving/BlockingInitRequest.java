package dev.inlay.spring.internal.serving;

import dev.inlay.internal.app.RouteHeader;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Sends the runtime's requests to the init endpoints with the JDK's small client. An application that may serve them gets them at its start, and
 * Reactor Netty's client would load hundreds of classes for them that an application needs only if it is called.
 */
final class BlockingInitRequest {

    private static final Set<String> PATHS = Set.of("dapr/config", "dapr/subscribe");

    /** One byte more than the runtime accepts, so that it still rejects a larger document. */
    private static final int MAX_BODY = (1 << 20) + 1;

    /** Has no credentials. The JVM's default one would answer a challenge with those of the application. */
    private static final Authenticator ANONYMOUS = new Authenticator() {};

    private BlockingInitRequest() {}

    /** Whether the request is the runtime's own. That of a caller has other headers, and needs the whole response. */
    static boolean matches(InvokeRequest request) {
        return PATHS.contains(request.method())
                && request.verb().equals("GET")
                && request.query().isEmpty()
                && request.body().length() == 0
                && (request.headers().equals(ownHeaders(request).build())
                        || request.headers()
                                .equals(ownHeaders(request)
                                        .add(RouteHeader.NAME, RouteHeader.VALUE)
                                        .build()));
    }

    private static MessageHeaders.Builder ownHeaders(InvokeRequest request) {
        return MessageHeaders.builder().add("content-type", "application/json").add("dapr-app-id", request.appId());
    }

    /**
     * Sends the request on a thread that may block. The response has no other header than its content type.
     *
     * @param application an address without TLS
     * @return empty if there is no complete response
     */
    static Mono<InvokeResponse> send(URI application, InvokeRequest request) {
        return Mono.fromCallable(() -> connection(application, request))
                .flatMap(connection -> Mono.fromSupplier(() -> response(connection))
                        .subscribeOn(Schedulers.boundedElastic())
                        // Also ends a read that waits, which an interrupt does not.
                        .doOnCancel(() -> Schedulers.boundedElastic().schedule(connection::disconnect)))
                .subscribeOn(Schedulers.boundedElastic());
    }

    private static HttpURLConnection connection(URI application, InvokeRequest request) throws IOException {
        HttpURLConnection connection = (HttpURLConnection)
                application.resolve("/" + request.method()).toURL().openConnection(Proxy.NO_PROXY);
        connection.setInstanceFollowRedirects(false);
        connection.setUseCaches(false);
        connection.setAuthenticator(ANONYMOUS);
        connection.setRequestProperty("accept", "*/*");
        connection.setRequestProperty("Connection", "close");
        request.headers()
                .forEach((name, values) -> values.forEach(value -> connection.addRequestProperty(name, value)));
        return connection;
    }

    private static @Nullable InvokeResponse response(HttpURLConnection connection) {
        try {
            int status = connection.getResponseCode();
            if (status < 0) {
                return null;
            }
            String type = connection.getContentType();
            return new InvokeResponse(
                    status,
                    type == null ? MessageHeaders.empty() : MessageHeaders.of("content-type", type),
                    body(connection, status));
        } catch (IOException e) {
            return null;
        } finally {
            connection.disconnect();
        }
    }

    private static MessageBody body(HttpURLConnection connection, int status) throws IOException {
        // An error page is read, too: the server would log that its client has gone.
        try (InputStream stream = status < 400 ? connection.getInputStream() : connection.getErrorStream()) {
            byte[] bytes = stream == null ? new byte[0] : stream.readNBytes(MAX_BODY);
            if (bytes.length < Math.min(connection.getContentLengthLong(), MAX_BODY)) {
                throw new IOException("the body is shorter than announced");
            }
            return MessageBody.of(bytes);
        }
    }
}
