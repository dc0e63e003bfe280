package dev.inlay.internal.network.app;

import dev.inlay.message.MessageBody;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpMessage;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;

/** Writes a message to an HTTP/1.1 connection. Of a streamed body, it requests a buffer when the socket has taken the previous one. */
public final class OutboundBody extends BaseSubscriber<ByteBuffer> {

    /** Is called at most once, on the event loop. */
    public interface Listener {

        /** The end of the body was written, or a write has failed. */
        void onWritten(ChannelFuture lastWrite);

        /** The body has failed, or did not have its announced length. The connection cannot be used any more. */
        void onFailure(Throwable error);
    }

    private final ChannelHandlerContext connection;
    private final long length;
    private final Listener listener;
    private long written;

    /** @param length the announced length; negative if there is none */
    private OutboundBody(ChannelHandlerContext connection, long length, Listener listener) {
        this.connection = connection;
        this.length = length;
        this.listener = listener;
    }

    /**
     * Writes a request or a response, on the event loop. With a buffered body, the listener may be called before this returns.
     *
     * @return what cancels a streamed body; null for a buffered one
     */
    public static @Nullable Disposable write(
            ChannelHandlerContext connection, HttpMessage head, MessageBody body, Listener listener) {
        byte[] bytes = body.bufferedBytes();
        if (bytes == null) {
            connection.writeAndFlush(head);
            return body.stream().subscribeWith(new OutboundBody(connection, body.length(), listener));
        }
        ChannelFuture write = connection.writeAndFlush(withBody(head, Unpooled.wrappedBuffer(bytes)));
        if (write.isDone()) {
            listener.onWritten(write);
        } else {
            write.addListener(done -> listener.onWritten(write));
        }
        return null;
    }

    private static FullHttpMessage withBody(HttpMessage head, ByteBuf body) {
        HttpHeaders noTrailers = EmptyHttpHeaders.INSTANCE;
        return head instanceof HttpRequest request
                ? new DefaultFullHttpRequest(
                        head.protocolVersion(), request.method(), request.uri(), body, head.headers(), noTrailers)
                : new DefaultFullHttpResponse(
                        head.protocolVersion(), ((HttpResponse) head).status(), body, head.headers(), noTrailers);
    }

    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        request(1);
    }

    @Override
    protected void hookOnNext(ByteBuffer bytes) {
        written += bytes.remaining();
        if (length >= 0 && written > length) {
            // The receiver would take the excess for the next message.
            throw wrongLength();
        }
        ChannelFuture write = connection.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes)));
        write.addListener(done -> {
            if (done.isSuccess()) {
                request(1);
            } else if (!isDisposed()) {
                dispose();
                listener.onWritten(write);
            }
        });
    }

    /** Always as a task, which comes after the writes that other threads have queued. */
    @Override
    protected void hookOnComplete() {
        if (written < length) {
            hookOnError(wrongLength());
            return;
        }
        Loops.execute(connection.executor(), () -> {
            ChannelFuture write = connection.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
            write.addListener(done -> listener.onWritten(write));
        });
    }

    @Override
    protected void hookOnError(Throwable error) {
        Loops.execute(connection.executor(), () -> listener.onFailure(error));
    }

    private IllegalStateException wrongLength() {
        return new IllegalStateException(
                "the body has " + written + " bytes (expected: the " + length + " that were announced)");
    }
}
