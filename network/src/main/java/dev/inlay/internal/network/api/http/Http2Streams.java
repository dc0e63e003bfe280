package dev.inlay.internal.network.api.http;

import dev.inlay.internal.memory.Reservation;
import dev.inlay.internal.message.ReadTrackingBody;
import dev.inlay.internal.network.app.Loops;
import dev.inlay.internal.network.app.ReceivedBody;
import dev.inlay.internal.network.app.WindowUpdateFlusher;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import java.util.function.BiFunction;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** Serves the requests of HTTP/2 connections, which Reactor Netty decodes. If a client leaves, its request is cancelled. Thread-safe. */
final class Http2Streams implements BiFunction<HttpServerRequest, HttpServerResponse, Publisher<Void>> {

    /** Responses up to this size are written at once; larger ones are streamed. */
    private static final int MAX_UNSTREAMED = 64 << 10;

    private final ApiHandler handler;

    Http2Streams(ApiHandler handler) {
        this.handler = handler;
    }

    @Override
    public Publisher<Void> apply(HttpServerRequest in, HttpServerResponse out) {
        Channel channel = channelOf(in);
        WindowUpdateFlusher.addTo(channel);
        HttpRequest request = new DefaultHttpRequest(in.version(), in.method(), in.uri(), in.requestHeaders());
        Reservation memory = handler.begin(channel);
        return handler.answer(request, MessageBody.stream(Flux.defer(() -> ReceivedBody.of(in.receive()))), memory)
                .onErrorResume(error -> Mono.just(handler.failure(error)))
                .contextWrite(ApiHandler.contextOf(in.connectionRemoteAddress()))
                .flatMap(response -> afterRead(channel, response))
                .flatMap(response -> write(request, response, out, memory))
                // Also after a cancellation, which Reactor Netty sends after the last byte of the response.
                .doFinally(signal -> handler.end(channel, memory));
    }

    private static Channel channelOf(HttpServerRequest in) {
        Channel[] channel = new Channel[1];
        in.withConnection(connection -> channel[0] = connection.channel());
        return channel[0];
    }

    /** Delays the response until the connection has processed its input, which Reactor Netty 1.2 may stop reading otherwise. */
    private static Mono<InvokeResponse> afterRead(Channel channel, InvokeResponse response) {
        if (!channel.eventLoop().inEventLoop()) {
            return Mono.just(response);
        }
        return Mono.create(later -> {
            later.onCancel(response.body()::release);
            if (!Loops.execute(channel.eventLoop(), () -> later.success(response))) {
                response.body().release();
                later.success();
            }
        });
    }

    private Mono<Void> write(HttpRequest request, InvokeResponse response, HttpServerResponse out, Reservation memory) {
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK, out.responseHeaders());
        MessageBody body = handler.prepare(request, response, head, memory);
        out.status(head.status());
        byte[] bytes = body.bufferedBytes();
        if (bytes != null && bytes.length <= MAX_UNSTREAMED) {
            return bytes.length == 0
                    ? out.send()
                    : out.sendObject(Unpooled.wrappedBuffer(bytes)).then();
        }
        // If the client has disconnected, the body is never read and must be released, or its source would wait.
        ReadTrackingBody tracked = new ReadTrackingBody(body);
        return out.send(tracked.body().stream().map(Unpooled::wrappedBuffer))
                .then()
                .doFinally(signal -> tracked.release());
    }
}
