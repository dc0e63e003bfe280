package dev.inlay.internal.network.api.http;

import dev.inlay.internal.memory.Reservation;
import dev.inlay.internal.network.app.InboundBody;
import dev.inlay.internal.network.app.Loops;
import dev.inlay.internal.network.app.OutboundBody;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.util.context.Context;

/**
 * One request on an {@link Http1Connection}, and its response. What is left of the request's body after the response is discarded.
 *
 * <p>Apart from the signals of the response, all methods run on the connection's event loop.
 */
final class Http1Exchange extends BaseSubscriber<InvokeResponse> implements InboundBody.Source, OutboundBody.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(HttpApiServer.class);

    private enum State {
        COLLECTING,
        ANSWERING,
        WRITING,
        /** The response is written, and the body of the request is not complete. */
        DISCARDING,
        ENDED
    }

    private final ChannelHandlerContext ctx;
    private final Http1Connection connection;
    private final ApiHandler handler;
    private final HttpRequest request;
    private final InboundBody body;
    private final Reservation memory;
    private final Context context;

    private State state = State.COLLECTING;
    private boolean awaitsContinue;
    private boolean keepsAlive;
    private @Nullable Disposable responseBody;

    Http1Exchange(ChannelHandlerContext ctx, Http1Connection connection, ApiHandler handler, HttpRequest request) {
        this.ctx = ctx;
        this.connection = connection;
        this.handler = handler;
        this.request = request;
        this.body = new InboundBody(ctx.executor(), this);
        this.awaitsContinue = HttpUtil.is100ContinueExpected(request);
        this.context = ApiHandler.contextOf(ctx.channel().remoteAddress());
        this.memory = handler.begin(ctx.channel());
    }

    /** Takes the header or a part of the body. */
    void receive(HttpObject message) {
        if (state == State.ENDED) {
            return;
        }
        if (message.decoderResult().isFailure() || request.protocolVersion().majorVersion() > 1) {
            reject(message.decoderResult().cause());
        } else if (message instanceof HttpContent part) {
            body.add(part.content());
            if (part instanceof LastHttpContent) {
                body.complete();
            }
            if (body.isComplete() && state == State.DISCARDING) {
                state = State.ENDED;
                if (keepsAlive) {
                    connection.next(ctx);
                } else {
                    ctx.close();
                }
            } else if (body.isComplete() || body.isFull()) {
                start();
            }
        }
    }

    private void reject(@Nullable Throwable fault) {
        boolean hasResponse = state == State.WRITING || state == State.DISCARDING;
        abort();
        if (hasResponse) {
            ctx.close();
            return;
        }
        HttpResponseStatus status = fault instanceof TooLongHttpLineException
                ? HttpResponseStatus.REQUEST_URI_TOO_LONG
                : fault instanceof TooLongHttpHeaderException
                        ? HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE
                        : HttpResponseStatus.BAD_REQUEST;
        HttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, status, Unpooled.EMPTY_BUFFER);
        response.headers()
                .setInt(HttpHeaderNames.CONTENT_LENGTH, 0)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        ctx.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    /** Passes the request on, if that has not happened. */
    void start() {
        if (state == State.COLLECTING) {
            state = State.ANSWERING;
            handler.answer(request, body.take(-1), memory).subscribe(this);
        }
    }

    boolean isFull() {
        return body.isFull();
    }

    boolean isReceived() {
        return body.isComplete();
    }

    @Override
    public void onDemand(InboundBody read) {
        if (awaitsContinue && state == State.ANSWERING) {
            awaitsContinue = false;
            ctx.writeAndFlush(new DefaultFullHttpResponse(
                    HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE, Unpooled.EMPTY_BUFFER));
        }
        connection.updateReading(ctx);
    }

    @Override
    public void onCancel(InboundBody discarded) {
        connection.updateReading(ctx);
    }

    @Override
    public Context currentContext() {
        return context;
    }

    @Override
    protected void hookOnNext(InvokeResponse response) {
        if (ctx.executor().inEventLoop()) {
            respond(response);
        } else if (!Loops.execute(ctx.executor(), () -> respond(response))) {
            response.body().release();
        }
    }

    @Override
    protected void hookOnError(Throwable error) {
        hookOnNext(handler.failure(error));
    }

    private void respond(InvokeResponse answer) {
        if (state != State.ANSWERING) {
            answer.body().release();
            return;
        }
        state = State.WRITING;
        HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        MessageBody content = handler.prepare(request, answer, head, memory);
        // A client that still waits for 100 may or may not send the body.
        keepsAlive = HttpUtil.isKeepAlive(request) && handler.keepsAlive() && (!awaitsContinue || body.isComplete());
        boolean isOld = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
        if (content.length() < 0 && isOld) {
            // HTTP/1.0 has no chunked bodies: the body ends with the connection.
            keepsAlive = false;
        } else if (content.length() < 0) {
            head.headers().set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        if (!keepsAlive || isOld) {
            head.headers()
                    .set(HttpHeaderNames.CONNECTION, keepsAlive ? HttpHeaderValues.KEEP_ALIVE : HttpHeaderValues.CLOSE);
        }
        responseBody = OutboundBody.write(ctx, head, content, this);
    }

    @Override
    public void onWritten(ChannelFuture lastWrite) {
        if (state != State.WRITING) {
            return;
        }
        if (!lastWrite.isSuccess() || (!keepsAlive && body.isComplete())) {
            abort();
            ctx.close();
            return;
        }
        handler.end(ctx.channel(), memory);
        if (body.isComplete()) {
            state = State.ENDED;
            connection.next(ctx);
        } else {
            state = State.DISCARDING;
            body.fail(new IOException("the response was sent before the body of the request was complete"));
            connection.updateReading(ctx);
            if (!keepsAlive) {
                connection.closeOutput(ctx);
            }
        }
    }

    /** Only the end of the connection can tell the client that the response is incomplete. */
    @Override
    public void onFailure(Throwable error) {
        if (state == State.WRITING) {
            LOG.warn("a response is incomplete, because its body has failed: {}", ErrorMessages.of(error));
            abort();
            ctx.close();
        }
    }

    /** Ends the exchange on a connection that closes. */
    void abort() {
        State before = state;
        state = State.ENDED;
        if (before == State.DISCARDING || before == State.ENDED) {
            return;
        }
        if (!body.isComplete()) {
            body.fail(new IOException("the connection was closed before the body of the request was complete"));
        }
        dispose();
        if (responseBody != null) {
            responseBody.dispose();
        }
        handler.end(ctx.channel(), memory);
    }
}
