package dev.inlay.spring.internal.invoke;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.spring.internal.message.BodyPipe;
import dev.inlay.spring.internal.message.DataBuffers;
import java.net.URI;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferFactory;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.client.reactive.AbstractClientHttpRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Converts a {@code WebClient} request to an {@link InvokeRequest}. A body that consists of one buffer is kept in
 * memory, so that resiliency policies can retry the request. A streamed body can be sent only once.
 */
final class InvokeHttpRequest extends AbstractClientHttpRequest {

    private final HttpMethod method;
    private final URI uri;
    private final String appId;
    private final MonoSink<InvokeRequest> sink;
    private final AtomicBoolean sent = new AtomicBoolean();

    /** @param sink gets the request when it is committed */
    InvokeHttpRequest(HttpMethod method, URI uri, String appId, MonoSink<InvokeRequest> sink) {
        this.method = method;
        this.uri = uri;
        this.appId = appId;
        this.sink = sink;
    }

    /** Called when the request has been written. Sends it if it has no body. */
    void finish() {
        send(MessageBody.empty());
    }

    /** Called if writing the request failed. After the commit, the error has already been emitted by the body. */
    void failed(Throwable error) {
        if (sent.compareAndSet(false, true)) {
            sink.error(error);
        }
    }

    private void send(MessageBody body) {
        if (sent.compareAndSet(false, true)) {
            sink.success(InvokeRequests.create(appId, method, uri, getHeaders(), body));
        }
    }

    @Override
    public Mono<Void> writeWith(Publisher<? extends DataBuffer> body) {
        if (body instanceof Mono<? extends DataBuffer> single) {
            return doCommit(() -> single.doOnNext(buffer -> send(MessageBody.of(DataBuffers.toBytes(buffer))))
                    .then());
        }
        return doCommit(() -> stream(Flux.from(body)));
    }

    @Override
    public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> flushedParts) {
        return doCommit(() -> stream(Flux.from(flushedParts).concatMap(part -> part, 1)));
    }

    /** Ignores the cancellation of the body, because the callee may respond before it has read the whole body. */
    private Mono<Void> stream(Flux<? extends DataBuffer> body) {
        return BodyPipe.connect(
                body, bytes -> send(MessageBody.stream(bytes, getHeaders().getContentLength())), () -> {});
    }

    @Override
    public Mono<Void> setComplete() {
        return doCommit();
    }

    @Override
    protected void applyHeaders() {
        // The headers are read when the request is sent.
    }

    @Override
    protected void applyCookies() {
        String cookies = getCookies().values().stream()
                .flatMap(values -> values.stream())
                .map(cookie -> cookie.getName() + "=" + cookie.getValue())
                .collect(Collectors.joining("; "));
        if (!cookies.isEmpty()) {
            getHeaders().add(HttpHeaders.COOKIE, cookies);
        }
    }

    @Override
    public HttpMethod getMethod() {
        return method;
    }

    @Override
    public URI getURI() {
        return uri;
    }

    @Override
    public DataBufferFactory bufferFactory() {
        return DefaultDataBufferFactory.sharedInstance;
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the signature is Spring's
    public <T> T getNativeRequest() {
        throw new UnsupportedOperationException("a request to another application has no native request");
    }
}
