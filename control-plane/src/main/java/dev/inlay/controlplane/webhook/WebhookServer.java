package dev.inlay.controlplane.webhook;

import dev.inlay.controlplane.process.RequestBody;
import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.network.http.HttpServers;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/**
 * An HTTPS server for webhooks of the API server: JSON requests and responses at one path. Anyone in the cluster can
 * reach it, so its memory is bounded: it reads and handles few requests at a time, large ones one after the other, and
 * does not read the bodies of the others yet. Thread-safe.
 */
public final class WebhookServer {

    private static final String JSON = "application/json";

    /** Larger requests count as large. Most pods and subscriptions are smaller. */
    private static final int MAX_SMALL_BODY = 128 * 1024;

    private static final int SMALL_CONCURRENCY = 8;
    private static final int SMALL_QUEUE = 100;
    private static final int LARGE_QUEUE = 10;
    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /** The API server's default timeout for webhooks. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(10);

    private final String purpose;
    private final InetSocketAddress listen;
    private final int maxBody;
    private final BooleanSupplier keepAlive;
    private final Function<byte[], byte[]> handler;
    private final Logger log;
    private final Limiter smallRequests = limiter(SMALL_CONCURRENCY, SMALL_QUEUE);
    private final Limiter largeRequests = limiter(1, LARGE_QUEUE);
    private final HttpServer server;
    private final AtomicReference<@Nullable DisposableServer> bound = new AtomicReference<>();

    private record Response(HttpResponseStatus status, String contentType, byte[] body) {

        static Response error(HttpResponseStatus status, String text) {
            return new Response(status, "text/plain; charset=utf-8", (text + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    /**
     * Creates a server that does not listen yet.
     *
     * @param purpose a noun for messages, such as {@code the injector's webhook}
     * @param listen the address; port 0 for any free port
     * @param tls the current certificate, called for each connection
     * @param path without the leading slash
     * @param maxBody the maximum size of a request in bytes
     * @param keepAlive whether connections stay open after a response; false lets callers connect to another replica
     * @param handler returns the response to a request; may block
     * @param scope the scope of the log lines
     */
    public WebhookServer(
            String purpose,
            InetSocketAddress listen,
            LoopResources loops,
            Supplier<SslContext> tls,
            String path,
            int maxBody,
            BooleanSupplier keepAlive,
            Function<byte[], byte[]> handler,
            String scope) {
        this.purpose = purpose;
        this.listen = listen;
        this.maxBody = maxBody;
        this.keepAlive = keepAlive;
        this.handler = handler;
        this.log = LoggerFactory.getLogger(scope);
        this.server = HttpServers.create()
                .runOn(loops)
                .bindAddress(() -> listen)
                // With a channel group, disposing the server waits for pending requests.
                .channelGroup(new DefaultChannelGroup(GlobalEventExecutor.INSTANCE))
                .idleTimeout(IDLE_TIMEOUT)
                .requestTimeout(REQUEST_TIMEOUT)
                .secure(spec -> spec.sslContext(tls.get()))
                .route(routes -> routes.route(request -> request.path().equals(path), this::handle));
    }

    /** Starts to listen. Fails with {@link AddressUnavailableException} if the address is in use. */
    public Mono<InetSocketAddress> start() {
        return server.bind()
                .doOnNext(bound::set)
                .map(open -> (InetSocketAddress) open.address())
                .onErrorMap(
                        WebhookServer::isInUse,
                        error -> new AddressUnavailableException(
                                purpose, listen.getHostString() + ":" + listen.getPort(), error));
    }

    private static boolean isInUse(Throwable error) {
        return error instanceof BindException || error.getCause() instanceof BindException;
    }

    /** The port; 0 while the server does not listen. */
    public int port() {
        DisposableServer open = bound.get();
        return open == null ? 0 : open.port();
    }

    /** Stops to listen. Completes when the pending requests are finished. */
    public Mono<Void> stop() {
        return Mono.<Void>fromRunnable(() -> {
                    DisposableServer open = bound.getAndSet(null);
                    if (open != null) {
                        dispose(open);
                    }
                })
                .subscribeOn(Schedulers.boundedElastic())
                .doFinally(signal -> {
                    smallRequests.close();
                    largeRequests.close();
                });
    }

    private void dispose(DisposableServer open) {
        try {
            open.disposeNow(REQUEST_TIMEOUT);
        } catch (IllegalStateException e) {
            log.warn("{} stops, although some requests are not finished after {}", purpose, REQUEST_TIMEOUT);
        }
    }

    private static Limiter limiter(int concurrency, int queueSize) {
        return new Limiter("the webhook", concurrency, new QueueLimit(queueSize, QueueLimit.STANDARD.bytes()));
    }

    private Publisher<Void> handle(HttpServerRequest request, HttpServerResponse response) {
        response.keepAlive(keepAlive.getAsBoolean());
        long length = length(request);
        if (length > maxBody) {
            return send(response, tooLarge());
        }
        Limiter limiter = length >= 0 && length <= MAX_SMALL_BODY ? smallRequests : largeRequests;
        // The limiter also covers reading the body, so waiting requests need no memory.
        return limiter.run(
                        0,
                        RequestBody.read(request, maxBody)
                                .publishOn(Schedulers.boundedElastic())
                                .map(body -> respond(request, body)))
                // A client that disconnects cannot stop the handler, so the request keeps its permit.
                .cache()
                .onErrorReturn(
                        RejectedExecutionException.class,
                        Response.error(
                                HttpResponseStatus.SERVICE_UNAVAILABLE, "too many requests are waiting; try again"))
                .flatMap(result -> send(response, result));
    }

    /** The length of the body; -1 if unknown. */
    private static long length(HttpServerRequest request) {
        try {
            return Long.parseLong(request.requestHeaders().get(HttpHeaderNames.CONTENT_LENGTH, "-1"));
        } catch (NumberFormatException e) {
            return -1;
        }
    }

    private Response respond(HttpServerRequest request, byte[] body) {
        if (body.length == 0) {
            log.error("Rejected a request without a body");
            return Response.error(HttpResponseStatus.BAD_REQUEST, "empty body");
        }
        if (body.length > maxBody) {
            return tooLarge();
        }
        String contentType = request.requestHeaders().get(HttpHeaderNames.CONTENT_TYPE, "");
        if (!contentType.equals(JSON)) {
            log.error("Rejected a request with Content-Type '{}' (expected: {})", contentType, JSON);
            return Response.error(
                    HttpResponseStatus.UNSUPPORTED_MEDIA_TYPE, "invalid Content-Type, expected `" + JSON + "`");
        }
        return new Response(HttpResponseStatus.OK, JSON, handler.apply(body));
    }

    private Response tooLarge() {
        return Response.error(
                HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE, "the body is larger than " + maxBody + " bytes");
    }

    private static Mono<Void> send(HttpServerResponse response, Response result) {
        return response.status(result.status())
                .header(HttpHeaderNames.CONTENT_TYPE, result.contentType())
                .sendByteArray(Mono.just(result.body()))
                .then();
    }
}
