package dev.inlay.internal.network.app;

import dev.inlay.app.NoResponseException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.netty.NettyPipeline;

/**
 * An HTTP/1.1 connection to the application, with one call at a time. It is used again only if request and response were complete and no
 * byte followed them: that would be read as the response to another caller.
 *
 * <p>The state belongs to the connection's event loop; the methods for the pool and the call can be called on any thread.
 */
final class Http1Client extends ChannelInboundHandlerAdapter implements InboundBody.Source {

    private static final int MAX_STATUS_LINE = 4 << 10;

    private final Channel channel;
    private final Http1Pool pool;

    private @Nullable Exchange current;

    /** From the end of a response to the end of that read, which shows whether anything follows it. */
    private @Nullable Exchange received;

    private long idleSince;

    /** Whether a call has been completed, and no byte has arrived since. The server may close such a connection at any time. */
    private boolean isKeptAlive;

    private Http1Client(Channel channel, Http1Pool pool) {
        this.channel = channel;
        this.pool = pool;
    }

    /** Takes over a new connection, on its event loop, and sends the first call. */
    static void start(Channel channel, Http1Pool pool, Http1Call first) {
        Http1Client client = new Http1Client(channel, pool);
        channel.closeFuture().addListener(closed -> pool.closed(client));
        if (!channel.isActive()) {
            first.fail(new EOFException("the connection was closed at once"), false);
            return;
        }
        ChannelPipeline pipeline = channel.pipeline();
        boolean isOfReactorNetty = pipeline.get(NettyPipeline.ReactiveBridge) != null;
        for (ChannelHandler handler : List.of(new HttpRequestEncoder(), client.new Decoder(), client)) {
            if (isOfReactorNetty) {
                pipeline.addBefore(NettyPipeline.ReactiveBridge, null, handler);
            } else {
                pipeline.addLast(handler);
            }
        }
        // An application may respond and close before it has read the request. Then a write fails, and the response is
        // still to be read.
        channel.config().setAutoClose(false).setAutoRead(true);
        client.send(first);
    }

    EventLoop loop() {
        return channel.eventLoop();
    }

    /** Guarded by the pool. */
    long idleSince() {
        return idleSince;
    }

    void idleSince(long nanos) {
        idleSince = nanos;
    }

    void send(Http1Call call) {
        if (loop().inEventLoop()) {
            write(call);
        } else {
            sendLater(call);
        }
    }

    void sendLater(Http1Call call) {
        if (!Loops.execute(loop(), () -> write(call))) {
            call.fail(new EOFException("the runtime has stopped"), false);
        }
    }

    void cancel(Http1Call call) {
        Loops.execute(loop(), () -> {
            if (current != null && current.call == call) {
                channel.close();
            }
        });
    }

    void closeLater() {
        Loops.execute(loop(), channel::close);
    }

    private void write(Http1Call call) {
        if (!channel.isActive()) {
            pool.assign(call);
        } else if (call.attach(this)) {
            current = new Exchange(call);
            current.write();
        } else {
            pool.release(this);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        try {
            if (current != null && message instanceof HttpObject http) {
                current.receive(http);
            } else {
                channel.close();
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    /** A response is passed on here at the latest, so that a body that is there already needs no stream. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        Exchange complete = received;
        received = null;
        if (complete != null) {
            complete.finish();
        } else if (current != null) {
            current.respond();
        }
    }

    /** After the end of TLS, the socket may stay open for a moment. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslCloseCompletionEvent) {
            channel.close();
        }
    }

    @Override
    public void onDemand(InboundBody body) {
        if (current != null && current.body == body) {
            channel.config().setAutoRead(!body.isFull());
        }
    }

    @Override
    public void onCancel(InboundBody body) {
        if (current != null && current.body == body) {
            channel.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable error) {
        fail(error);
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        channelReadComplete(ctx);
        if (current != null) {
            fail(new EOFException(
                    "the connection was closed " + (current.head == null ? "before" : "during") + " the response"));
        }
        ctx.fireChannelInactive();
    }

    private void fail(Throwable error) {
        Exchange failed = current;
        current = null;
        channel.close();
        if (failed != null) {
            failed.fail(error);
        }
    }

    /** A call on this connection. */
    private final class Exchange implements OutboundBody.Listener {

        private final Http1Call call;
        private final InboundBody body = new InboundBody(loop(), Http1Client.this);
        private @Nullable Disposable requestBody;
        private boolean isWritten;

        /** Null before the final response: those with 100, 102 and 103 are skipped. */
        private @Nullable HttpResponse head;

        private boolean hasResponded;

        Exchange(Http1Call call) {
            this.call = call;
        }

        void write() {
            requestBody =
                    OutboundBody.write(channel.pipeline().context(Http1Client.this), call.head(), call.body(), this);
        }

        /** After a failure of the socket, the next read gives the response or the reason. */
        @Override
        public void onWritten(ChannelFuture lastWrite) {
            isWritten = lastWrite.isSuccess();
            if (!isWritten && !(lastWrite.cause() instanceof IOException)) {
                onFailure(lastWrite.cause());
            }
        }

        @Override
        public void onFailure(Throwable error) {
            if (current == this) {
                Http1Client.this.fail(error);
            }
        }

        void receive(HttpObject message) {
            if (message.decoderResult().isFailure()) {
                Http1Client.this.fail(message.decoderResult().cause());
                return;
            }
            if (message instanceof HttpResponse response
                    && !InterimResponseFilter.isInterim(response.status())
                    && response.status().code() != HttpResponseStatus.CONTINUE.code()) {
                head = response;
            }
            if (head != null && message instanceof HttpContent part) {
                body.add(part.content());
                if (part instanceof LastHttpContent) {
                    current = null;
                    received = this;
                } else if (body.isFull()) {
                    channel.config().setAutoRead(false);
                    respond();
                }
            }
        }

        void finish() {
            HttpResponse response = Objects.requireNonNull(head);
            // What follows 101 is not HTTP.
            boolean isReusable = isWritten
                    && HttpUtil.isKeepAlive(response)
                    && response.status().code() != HttpResponseStatus.SWITCHING_PROTOCOLS.code()
                    && channel.isActive();
            if (isReusable) {
                isKeptAlive = true;
                channel.config().setAutoRead(true);
                pool.release(Http1Client.this);
            } else {
                stopWriting();
                channel.close();
            }
            body.complete();
            respond();
        }

        void respond() {
            if (head == null || hasResponded) {
                return;
            }
            hasResponded = true;
            long length = HttpUtil.getContentLength(head, -1L);
            call.respond(new InvokeResponse(
                    head.status().code(),
                    HttpAppHeaders.read(head.headers()),
                    isHead() ? MessageBody.stream(Flux.empty(), length) : body.take(length)));
        }

        boolean isHead() {
            return call.head().method().equals(HttpMethod.HEAD);
        }

        void fail(Throwable error) {
            stopWriting();
            if (hasResponded) {
                body.fail(new NoResponseException(ErrorMessages.of(error), true, error));
            } else if (!(isKeptAlive && error instanceof IOException && call.repeat())) {
                call.fail(error, true);
            }
        }

        private void stopWriting() {
            if (requestBody != null) {
                requestBody.dispose();
            }
        }
    }

    /**
     * Accepts what RFC 9110 and 9112 allow a recipient: one length twice, a length beside chunks, and lines that end without CR. No proxy
     * is between this client and the application, so nobody else reads these bytes in another way.
     */
    private static HttpDecoderConfig decoderSettings() {
        HttpDecoderConfig settings = new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_STATUS_LINE)
                .setMaxHeaderSize(PoolLimits.MAX_HEADER_BYTES)
                .setMaxChunkSize(InboundBody.WINDOW)
                .setAllowDuplicateContentLengths(true);
        try {
            return settings.setStrictLineParsing(false).setUseRfc9112TransferEncoding(false);
        } catch (NoSuchMethodError olderNetty) {
            // It lacks the check together with its setting.
            return settings;
        }
    }

    /** Accepts no byte between calls. */
    private final class Decoder extends HttpResponseDecoder {

        Decoder() {
            super(decoderSettings());
        }

        @Override
        protected void decode(ChannelHandlerContext ctx, ByteBuf bytes, List<Object> messages) throws Exception {
            if (current == null) {
                bytes.skipBytes(bytes.readableBytes());
                channel.close();
            } else {
                isKeptAlive = false;
                super.decode(ctx, bytes, messages);
            }
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage message) {
            return (current != null && current.isHead()) || super.isContentAlwaysEmpty(message);
        }
    }
}
