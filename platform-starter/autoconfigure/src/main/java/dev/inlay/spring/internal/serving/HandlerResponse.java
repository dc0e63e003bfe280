package dev.inlay.spring.internal.serving;

import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.message.BodyPipe;
import dev.inlay.spring.internal.message.DataBuffers;
import dev.inlay.spring.internal.message.HeaderConverter;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.ResponseCookie;
import org.springframework.http.server.reactive.AbstractServerHttpResponse;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Converts the response that the application writes to an {@link InvokeResponse}. See {@link HandlerAppChannel} for the
 * invariants.
 */
final class HandlerResponse extends AbstractServerHttpResponse {

    private final Consumer<InvokeResponse> sink;
    private final Disposable handling;
    private final AtomicBoolean emitted = new AtomicBoolean();

    /**
     * @param sink gets the response when it is committed
     * @param handling the subscription to the handler, disposed if the caller cancels the response body
     */
    HandlerResponse(Consumer<InvokeResponse> sink, Disposable handling) {
        super(DefaultDataBufferFactory.sharedInstance);
        this.sink = sink;
        this.handling = handling;
    }

    boolean isEmitted() {
        return emitted.get();
    }

    /**
     * Called when the handler has completed. Emits the response if it has no body.
     *
     * @param isHead whether the request is HEAD, whose response announces the length of a body that it does not have
     */
    void finish(boolean isHead) {
        long announced = getHeaders().getContentLength();
        emit(isHead && announced > 0 ? MessageBody.stream(Flux.empty(), announced) : MessageBody.empty());
    }

    @Override
    protected Mono<Void> writeWithInternal(Publisher<? extends DataBuffer> body) {
        if (body instanceof Mono<? extends DataBuffer> single) {
            return single.doOnNext(buffer -> emit(MessageBody.of(DataBuffers.toBytes(buffer))))
                    .then();
        }
        return stream(Flux.from(body));
    }

    @Override
    protected Mono<Void> writeAndFlushWithInternal(Publisher<? extends Publisher<? extends DataBuffer>> flushedParts) {
        // Each buffer is sent immediately, so there is nothing to flush. A prefetch of 1 keeps the application from
        // producing events faster than the caller reads them.
        return stream(Flux.from(flushedParts).concatMap(part -> part, 1));
    }

    private Mono<Void> stream(Flux<? extends DataBuffer> body) {
        return BodyPipe.connect(
                ApplicationCode.<DataBuffer>guardStream(body),
                bytes -> emit(MessageBody.stream(bytes, getHeaders().getContentLength())),
                handling::dispose);
    }

    private void emit(MessageBody body) {
        if (emitted.compareAndSet(false, true)) {
            MessageHeaders headers = HeaderConverter.toMessageHeaders(getHeaders());
            sink.accept(new InvokeResponse(getStatusCode().value(), headers, body));
        }
    }

    /** Returns 200 by default, as other servers do. Filters and observations rely on it. */
    @Override
    public HttpStatusCode getStatusCode() {
        HttpStatusCode status = super.getStatusCode();
        return status == null ? HttpStatus.OK : status;
    }

    @Override
    protected void applyStatusCode() {
        // The status is read when the response is emitted.
    }

    @Override
    protected void applyHeaders() {
        // The headers are read when the response is emitted.
    }

    @Override
    protected void applyCookies() {
        getCookies().values().stream()
                .flatMap(cookies -> cookies.stream())
                .map(ResponseCookie::toString)
                .forEach(cookie -> getHeaders().add(HttpHeaders.SET_COOKIE, cookie));
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals") // the signature is Spring's
    public <T> T getNativeResponse() {
        throw new UnsupportedOperationException("a call from another application has no native response");
    }
}
