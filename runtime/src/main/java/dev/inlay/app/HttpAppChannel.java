package dev.inlay.app;

import dev.inlay.annotation.InternalApi;
import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorMessages;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.message.HopByHopHeaders;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MethodPath;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.resolver.DefaultAddressResolverGroup;
import io.netty.util.NetUtil;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.Http11SslContextSpec;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.http.client.PrematureCloseException;
import reactor.netty.tcp.SslProvider.GenericSslContextSpec;

/**
 * Calls an application that listens on an HTTP port. Connections are pooled, bodies are streamed in both directions,
 * and redirects are returned to the caller.
 *
 * <p>Request headers follow Dapr's rules, see {@link HttpAppHeaders}. Hop-by-hop headers of responses are removed.
 */
@InternalApi
public final class HttpAppChannel implements AppChannel {

    private static final Logger LOG = LoggerFactory.getLogger(HttpAppChannel.class);

    private static final String HOST = "host";

    /** Prefix of the headers that Netty adds to HTTP/2 messages. */
    private static final String NETTY_HTTP2_PREFIX = "x-http2-";

    /** Responses up to this size, in bytes, are buffered. */
    private static final int MAX_BUFFERED = 64 << 10;

    /**
     * Actors have a pool of their own, and a large one: a turn keeps its connection while it waits for the actors that it calls,
     * and so does a job, an event or an invocation.
     */
    private static final int MAX_ACTOR_CONNECTIONS = 8192;

    private final Supplier<URI> application;
    private final Pool general;
    private final Pool actors;

    /** Connections to the application, with or without TLS. */
    private record Pool(DeferredHttpClient plaintext, Mono<HttpClient> secure) {

        static Pool of(DeferredHttpClient plaintext) {
            return new Pool(
                    plaintext,
                    Mono.fromSupplier(() -> secureClient(plaintext.get().protocol(HttpProtocol.HTTP11)))
                            .cache());
        }

        Mono<HttpClient> client(URI target) {
            return "https".equals(target.getScheme()) ? secure : Mono.just(plaintext.get());
        }
    }

    /**
     * Creates a channel to an application that speaks HTTP/1.1.
     *
     * @param application scheme, host and port of the application, as {@code http://127.0.0.1:3000}; read at each call,
     *     since an application may get its port late. With {@code https} any certificate is accepted: the connection
     *     does not leave the machine, and the application's certificate is issued for its public name.
     */
    public HttpAppChannel(Supplier<URI> application) {
        this(application, HttpProtocol.HTTP11);
    }

    /** @param plaintext the protocol to use if the scheme is {@code http} */
    HttpAppChannel(Supplier<URI> application, HttpProtocol plaintext) {
        this.application = application;
        UnaryOperator<HttpClient> settings = client -> withoutDns(withProtocol(client, plaintext), application.get());
        this.general = Pool.of(new DeferredHttpClient("inlay-app", settings));
        this.actors = Pool.of(new DeferredHttpClient("inlay-app-actors", MAX_ACTOR_CONNECTIONS, settings));
    }

    /** Setting the default, too, would load the classes and certificates for TLS. */
    private static HttpClient withProtocol(HttpClient client, HttpProtocol protocol) {
        return protocol == HttpProtocol.HTTP11 ? client : client.protocol(protocol);
    }

    /** Netty's DNS client has many classes, and an IP address needs none. */
    private static HttpClient withoutDns(HttpClient client, URI application) {
        return NetUtil.createByteArrayFromIpAddressString(application.getHost()) == null
                ? client
                : client.resolver(DefaultAddressResolverGroup.INSTANCE);
    }

    private static HttpClient secureClient(HttpClient client) {
        GenericSslContextSpec<SslContextBuilder> trustAll =
                Http11SslContextSpec.forClient().configure(HttpAppChannel::trustAnyCertificate);
        return client.secure(tls -> tls.sslContext(trustAll));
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
            Mono<HttpClient> client = (CallbackPaths.isActor(request) ? actors : general).client(target);
            return client.flatMap(selected -> exchange(selected, target, request))
                    .flatMap(response -> bufferSmall(request, response))
                    .onErrorMap(error -> unreachable(request, target, error));
        });
    }

    /**
     * Buffers a small response. If the application ends it before the announced length, the received part counts as the
     * response, as in Dapr: middleware that changes a body often does not correct the length.
     */
    private static Mono<InvokeResponse> bufferSmall(InvokeRequest request, InvokeResponse response) {
        long announced = response.body().length();
        if (announced <= 0 || announced > MAX_BUFFERED || request.verb().equals("HEAD")) {
            return Mono.just(response);
        }
        AtomicInteger received = new AtomicInteger();
        Flux<ByteBuffer> body = response.body().stream()
                .doOnNext(piece -> received.addAndGet(piece.remaining()))
                .onErrorResume(error -> error.getCause() instanceof PrematureCloseException, early -> {
                    if (received.get() == 0) {
                        return Flux.error(early);
                    }
                    LOG.warn(
                            "the application announced {} bytes for {} /{} and sent {}",
                            announced,
                            request.verb(),
                            request.method(),
                            received);
                    return Flux.empty();
                });
        return MessageBody.stream(body)
                .toBytes(MAX_BUFFERED)
                .map(bytes -> new InvokeResponse(response.status(), response.headers(), MessageBody.of(bytes)));
    }

    /**
     * Rejects paths that Dapr would reject. Dapr parses the decoded path again, which fails if it still contains an
     * invalid escape. The names of actors and jobs are data, which can contain any percent sign.
     *
     * @param target scheme, host and port of the application
     * @throws InlayException if the decoded path contains an invalid escape
     * @deprecated the channels pass such paths on
     */
    @Deprecated
    public static void checkEscapes(InvokeRequest request, URI target) {
        if (request.method().indexOf('%') < 0 || CallbackPaths.isCallback(request)) {
            return;
        }
        String plain = request.path().decoded();
        String wrong = MethodPath.invalidEscape(plain);
        if (wrong != null) {
            throw new InlayException(
                    InvokeError.FAILED, "parse \"" + target + "/" + plain + "\": invalid URL escape \"" + wrong + "\"");
        }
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
        return client.headers(headers -> writeHeaders(request, headers))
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
        return Mono.when(general.plaintext().close(), actors.plaintext().close());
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

    private static void writeHeaders(InvokeRequest request, HttpHeaders headers) {
        HttpAppHeaders.of(request.headers()).forEach((name, values) -> {
            if (!name.equalsIgnoreCase(HOST)) {
                headers.remove(name);
                values.forEach(value -> headers.add(name, HttpAppHeaders.writable(value)));
            }
        });
        long length = request.body().length();
        if (length >= 0) {
            headers.set(HttpHeaderNames.CONTENT_LENGTH, length);
        }
    }

    private static InvokeResponse toResponse(HttpClientResponse response, Connection connection) {
        HttpHeaders fields = response.responseHeaders();
        HopByHopHeaders hopByHop = HopByHopHeaders.of(fields.getAll(HttpHeaderNames.CONNECTION));
        MessageHeaders.Builder headers = MessageHeaders.builder();
        fields.forEach(field -> {
            String lower = field.getKey().toLowerCase(Locale.ROOT);
            if (!hopByHop.contains(lower) && !lower.equals("content-length") && !lower.startsWith(NETTY_HTTP2_PREFIX)) {
                headers.add(field.getKey(), field.getValue());
            }
        });
        Flux<ByteBuffer> body = ReceivedBody.of(connection.inbound().receive())
                .onErrorMap(error -> new NoResponseException(ErrorMessages.of(error), true, error));
        return new InvokeResponse(
                response.status().code(), headers.build(), MessageBody.stream(body, lengthOf(fields)));
    }

    private static long lengthOf(HttpHeaders fields) {
        String length = fields.get(HttpHeaderNames.CONTENT_LENGTH);
        return length == null ? -1 : Long.parseLong(length);
    }
}
