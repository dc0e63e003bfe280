package dev.inlay.internal.network.app;

import dev.inlay.app.NoResponseException;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.CallbackPaths;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.time.TimeSource;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.resources.LoopResources;

/**
 * Calls an application that listens on an HTTP port. Connections are pooled, bodies are streamed in both directions,
 * and redirects are returned to the caller.
 *
 * <p>Request headers follow Dapr's rules, see {@link HttpAppHeaders}. Hop-by-hop headers of responses are removed.
 */
public final class HttpAppChannel implements AppChannel {

    /** Responses up to this size, in bytes, are buffered. */
    private static final int MAX_BUFFERED = 64 << 10;

    /**
     * Actors have a pool of their own, and a large one: a turn keeps its connection while it waits for the actors that it calls,
     * and so does a job, an event or an invocation.
     */
    private static final int MAX_ACTOR_CONNECTIONS = 8192;

    private final Supplier<URI> application;
    private final AppConnections general;
    private final AppConnections actors;

    /**
     * Creates a channel to an application that speaks HTTP/1.1.
     *
     * @param application scheme, host and port of the application, as {@code http://127.0.0.1:3000}; read at each call,
     *     since an application may get its port late. With {@code https} any certificate is accepted: the connection
     *     does not leave the machine, and the application's certificate is issued for its public name.
     */
    public HttpAppChannel(Supplier<URI> application) {
        this(application, false, null, TimeSource.system());
    }

    /**
     * Creates a channel to a web server in this process, which speaks HTTP/1.1 without sockets.
     *
     * @param application the address that requests and messages name
     * @param connections opens a connection that is active and has no event loop yet; it must not block
     */
    public HttpAppChannel(URI application, Supplier<Channel> connections) {
        this.application = () -> application;
        this.general = new Http1Connections(PoolLimits.MAX_CONNECTIONS, null, connections, TimeSource.system());
        this.actors = new Http1Connections(MAX_ACTOR_CONNECTIONS, null, connections, TimeSource.system());
    }

    /**
     * @param speaksHttp2 whether the application speaks HTTP/2 without TLS
     * @param loops the event loops; null for those that Reactor Netty's clients share
     */
    HttpAppChannel(Supplier<URI> application, boolean speaksHttp2, @Nullable LoopResources loops, TimeSource time) {
        this.application = application;
        this.general = speaksHttp2
                ? new Http2Connections("inlay-app", PoolLimits.MAX_CONNECTIONS, application)
                : new Http1Connections(PoolLimits.MAX_CONNECTIONS, loops, time);
        this.actors = speaksHttp2
                ? new Http2Connections("inlay-app-actors", MAX_ACTOR_CONNECTIONS, application)
                : new Http1Connections(MAX_ACTOR_CONNECTIONS, loops, time);
    }

    static void trustAnyCertificate(SslContextBuilder context) {
        context.trustManager(InsecureTrustManagerFactory.INSTANCE).endpointIdentificationAlgorithm(null);
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        return Mono.defer(() -> {
            if (request.verb().equalsIgnoreCase("CONNECT")) {
                // CONNECT would turn a pooled connection into a tunnel.
                throw InlayException.of(CommonError.BAD_REQUEST, "the verb CONNECT cannot be passed to an application");
            }
            URI target = application.get();
            return (CallbackPaths.isActor(request) ? actors : general)
                    .exchange(target, request)
                    .flatMap(response -> bufferSmall(request, response))
                    .onErrorMap(error -> unreachable(request, target, error));
        });
    }

    /** Buffers a small response, so that the call fails with the reason if the application ends the response early. */
    private static Mono<InvokeResponse> bufferSmall(InvokeRequest request, InvokeResponse response) {
        long announced = response.body().length();
        if (response.body().isReplayable()
                || announced <= 0
                || announced > MAX_BUFFERED
                || request.verb().equals("HEAD")) {
            return Mono.just(response);
        }
        return response.body()
                .toBytes(MAX_BUFFERED)
                .map(bytes -> new InvokeResponse(response.status(), response.headers(), MessageBody.of(bytes)));
    }

    /**
     * Sends a request with the given client, under the same rules for headers. The body of the response must be
     * subscribed to once.
     *
     * @param target scheme, host and port
     * @return fails with {@link NoResponseException} if there is no connection, or if it breaks before the response
     */
    public static Mono<InvokeResponse> exchange(HttpClient client, URI target, InvokeRequest request) {
        AtomicBoolean sent = new AtomicBoolean();
        return client.headers(headers -> HttpAppHeaders.write(request, headers))
                .request(HttpMethod.valueOf(request.verb()))
                .uri(target.getScheme() + "://" + target.getRawAuthority() + request.pathAndQuery())
                .send((outgoing, outbound) -> {
                    sent.set(true);
                    return outbound.send(bodyOf(request.body()));
                })
                .responseConnection((response, connection) -> {
                    WindowUpdateFlusher.addTo(connection.channel());
                    if (response.status().code() == HttpResponseStatus.SWITCHING_PROTOCOLS.code()) {
                        // What follows on this connection is not HTTP.
                        connection.markPersistent(false);
                    }
                    return releasingOnCancel(toResponse(response, connection));
                })
                .singleOrEmpty()
                .onErrorMap(error -> new NoResponseException(ErrorMessages.of(error), sent.get(), error))
                // The same for a response that an operator discards.
                .doOnDiscard(InvokeResponse.class, response -> response.body().release());
    }

    /** Releases the body if the caller cancels at the moment the response arrives; nobody would read it. */
    private static Mono<InvokeResponse> releasingOnCancel(InvokeResponse response) {
        return Mono.just(response).doOnCancel(response.body()::release);
    }

    /** Closes the pooled connections. */
    public Mono<Void> close() {
        return Mono.when(general.close(), actors.close());
    }

    private static InlayException unreachable(InvokeRequest request, URI target, Throwable error) {
        return new InlayException(
                InvokeError.FAILED,
                "application " + request.appId() + " at " + target + " did not respond to " + request.verb() + " /"
                        + request.method() + ": " + error.getMessage(),
                error);
    }

    private static Flux<ByteBuf> bodyOf(MessageBody body) {
        return body.stream().map(Unpooled::wrappedBuffer);
    }

    private static InvokeResponse toResponse(HttpClientResponse response, Connection connection) {
        HttpHeaders fields = response.responseHeaders();
        Flux<ByteBuffer> body = ReceivedBody.of(connection.inbound().receive())
                .onErrorMap(error -> new NoResponseException(ErrorMessages.of(error), true, error));
        return new InvokeResponse(
                response.status().code(), HttpAppHeaders.read(fields), MessageBody.stream(body, lengthOf(fields)));
    }

    private static long lengthOf(HttpHeaders fields) {
        String length = fields.get(HttpHeaderNames.CONTENT_LENGTH);
        return length == null ? -1 : Long.parseLong(length);
    }
}
