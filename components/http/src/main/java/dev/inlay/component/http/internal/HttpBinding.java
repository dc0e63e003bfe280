package dev.inlay.component.http.internal;

import static dev.inlay.binding.BindingException.invalidRequest;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.codec.CodecException;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.error.InlayException;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.network.app.DeferredHttpClient;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.network.invoke.ClientTls;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.internal.support.ContentType;
import dev.inlay.internal.support.Durations;
import dev.inlay.message.MessageTooLargeException;
import dev.inlay.time.TimeSource;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.IllegalCharsetNameException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;

/** Sends each request to one HTTP server, with the operation as its method. */
final class HttpBinding implements OutputBinding {

    private static final int MAX_REDIRECTS = 10;
    private static final int CONCURRENCY = 256;
    private static final Set<String> REDIRECTS = Set.of("301", "302", "303", "307", "308");
    private static final Set<HttpMethod> WITH_BODY = Set.of(HttpMethod.POST, HttpMethod.PUT, HttpMethod.PATCH);

    private final HttpBindingSettings settings;
    private final TimeSource time;
    private final Limiter calls;
    private final DeferredHttpClient pool;
    private volatile Mono<HttpClient> client =
            Mono.error(() -> new IllegalStateException("the binding is not initialised"));

    private HttpBinding(ComponentContext context) {
        this.settings = new HttpBindingSettings(context);
        this.time = context.time().uncontrolled();
        this.calls = new Limiter("the calls of binding " + context.name(), CONCURRENCY, QueueLimit.STANDARD);
        this.pool = new DeferredHttpClient(
                "inlay-binding-" + context.name(),
                created -> created.option(
                        ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) ClientTls.CONNECT_TIMEOUT.toMillis()));
    }

    static Component of(ComponentContext context) {
        return new HttpBinding(context);
    }

    @Override
    public Mono<Void> init() {
        return Mono.fromSupplier(settings::readTls)
                .subscribeOn(Schedulers.boundedElastic())
                .doOnNext(tls -> client = createClient(tls).cache())
                .then();
    }

    /** Left to the first call: with little CPU, loading the client and the trust store could exceed the init timeout. */
    private Mono<HttpClient> createClient(ClientTls tls) {
        return Mono.fromSupplier(() -> tls.apply(pool.get()))
                // Loads native libraries and reads the files of the resolver, which an event loop must not.
                .delayUntil(HttpClient::warmup)
                .subscribeOn(Schedulers.boundedElastic());
    }

    @Override
    public List<String> operations() {
        return List.of("create", "get", "head", "post", "put", "patch", "delete", "options", "trace");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        return DataOrigin.ask(origin -> {
            String operation = request.operation();
            if (!operations().contains(operation)) {
                throw invalidRequest("invalid operation: " + operation);
            }
            HttpMethod method = operation.equals("create")
                    ? HttpMethod.POST
                    : HttpMethod.valueOf(operation.toUpperCase(Locale.ROOT));
            HttpTarget target = settings.target.below(request.metadata().getOrDefault("path", ""));
            BindingRequest sent = origin.isUtf8() && WITH_BODY.contains(method) ? inItsCharset(request) : request;
            return client.flatMap(
                            ready -> withTimeout(calls.run(sent.data().length, follow(ready, sent, method, target, 0))))
                    .map(response -> checked(request, response));
        });
    }

    /** Encodes text as the header {@code Content-Type} says. With an unknown charset, such as {@code binary}, it stays UTF-8. */
    private BindingRequest inItsCharset(BindingRequest request) {
        ContentType type = ContentType.of(HttpMetadata.headers(request.metadata(), settings.credentials, true)
                .getOrDefault("Content-Type", ""));
        if (type.charset().isEmpty() || !isKnown(type.charset())) {
            return request;
        }
        try {
            byte[] encoded = type.encode(ContentType.TEXT.decode(request.data()));
            return new BindingRequest(request.operation(), encoded, request.metadata());
        } catch (CodecException e) {
            throw invalidRequest(String.valueOf(e.getMessage()));
        }
    }

    private static boolean isKnown(String charset) {
        try {
            return Charset.isSupported(charset);
        } catch (IllegalCharsetNameException e) {
            return false;
        }
    }

    private Mono<BindingResponse> withTimeout(Mono<BindingResponse> call) {
        Duration timeout = settings.timeout;
        return timeout == null
                ? call
                : call.timeout(
                        timeout,
                        Mono.error(() -> new TimeoutException(address() + " has not responded within "
                                + Durations.format(timeout) + " (responseTimeout)")),
                        time.scheduler());
    }

    private Mono<BindingResponse> follow(
            HttpClient ready, BindingRequest request, HttpMethod method, HttpTarget target, int redirects) {
        return exchange(ready, request, method, target).flatMap(response -> {
            String status = response.metadata().getOrDefault("statusCode", "");
            String location = response.metadata().get("Location");
            HttpTarget next = location != null && REDIRECTS.contains(status) ? target.redirect(location) : null;
            if (next == null) {
                return decoded(request, response);
            }
            if (redirects == MAX_REDIRECTS) {
                return Mono.error(BindingException.failed("stopped after 10 redirects", response.metadata()));
            }
            boolean keepsMethod = status.equals("307") || status.equals("308") || method.equals(HttpMethod.HEAD);
            return follow(ready, request, keepsMethod ? method : HttpMethod.GET, next, redirects + 1);
        });
    }

    private Mono<BindingResponse> exchange(
            HttpClient ready, BindingRequest request, HttpMethod method, HttpTarget target) {
        boolean hasBody = WITH_BODY.contains(method);
        Map<String, String> headers = HttpMetadata.headers(request.metadata(), settings.credentials, hasBody);
        HttpClient.RequestSender sender = ready.headers(outgoing -> headers.forEach(outgoing::set))
                .request(method)
                .uri(target.url());
        return sender.send(hasBody ? Mono.fromSupplier(() -> Unpooled.wrappedBuffer(request.data())) : Mono.empty())
                .response((response, body) -> {
                    Map<String, String> metadata = HttpMetadata.of(response);
                    return read(body.asByteArray(), metadata).map(data -> new BindingResponse(data, metadata));
                })
                .single()
                .onErrorMap(
                        error -> !(error instanceof BindingException || error instanceof InlayException),
                        error -> new IOException(method + " " + address() + ": " + ClientTls.reason(error), error));
    }

    private Mono<BindingResponse> decoded(BindingRequest request, BindingResponse response) {
        return GzipContent.needsDecoding(request, response)
                ? read(GzipContent.decode(response), response.metadata())
                        .map(content -> new BindingResponse(content, GzipContent.metadata(response)))
                : Mono.just(response);
    }

    private Mono<byte[]> read(Flux<byte[]> body, Map<String, String> metadata) {
        int limit = (int) Math.min(settings.maxResponseBytes, Integer.MAX_VALUE);
        return ResponseBodies.read(body.map(ByteBuffer::wrap), limit)
                .onErrorMap(
                        MessageTooLargeException.class,
                        error -> BindingException.failed(
                                "the response has more than " + limit + " bytes (cure: a larger maxResponseBodySize)",
                                metadata));
    }

    private BindingResponse checked(BindingRequest request, BindingResponse response) {
        String ofRequest = request.metadata().getOrDefault("errorIfNot2XX", "");
        String status = response.metadata().getOrDefault("statusCode", "");
        if ((ofRequest.isEmpty() ? settings.failsIfNot2xx : BooleanText.ofMetadata("errorIfNot2XX", ofRequest))
                && !status.startsWith("2")) {
            String hint = REDIRECTS.contains(status) ? " (a redirect to another server is not followed)" : "";
            throw BindingException.failed("received status code " + status + hint, response.metadata());
        }
        return response;
    }

    @Override
    public String address() {
        return settings.target.origin();
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(calls::close).then(pool.close());
    }
}
