package dev.inlay.internal.network.api.http;

import dev.inlay.internal.network.app.Loops;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Serves the HTTP/1 requests of a connection, one after the other. It takes the place of Reactor Netty's handlers, which need more CPU
 * time than most operations; those serve a connection only if it turns to HTTP/2.
 *
 * <p>If a client closes its side of the connection, its complete requests are still answered, within a time limit because the client may
 * have disconnected.
 *
 * <p>All methods run on the connection's event loop. Invariant: nothing is read while a pipelined request waits or a body is full.
 */
final class Http1Connection extends ChannelInboundHandlerAdapter {

    private final ApiHandler handler;
    private final Duration halfCloseTimeout;
    private final Scheduler scheduler;
    private final Queue<HttpObject> pipelined = new ArrayDeque<>(0);

    /** From the header of a request until both its body and its response have ended. */
    private @Nullable Http1Exchange current;

    private boolean isInputClosed;
    private @Nullable Disposable timer;

    /** @param halfCloseTimeout the time limit for responses after the client has closed its side of the connection */
    Http1Connection(ApiHandler handler, Duration halfCloseTimeout, Scheduler scheduler) {
        this.handler = handler;
        this.halfCloseTimeout = halfCloseTimeout;
        this.scheduler = scheduler;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (!(message instanceof HttpObject http)) {
            ctx.fireChannelRead(message);
        } else if (pipelined.isEmpty() && !mustWait(http)) {
            receive(ctx, http);
        } else {
            pipelined.add(http);
        }
        updateReading(ctx);
    }

    private boolean mustWait(HttpObject message) {
        return current != null && message instanceof HttpRequest;
    }

    private void receive(ChannelHandlerContext ctx, HttpObject message) {
        try {
            if (message instanceof HttpRequest request && ctx.channel().isActive()) {
                current = new Http1Exchange(ctx, this, handler, request);
            }
            if (current != null) {
                current.receive(message);
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    /** A request starts here at the latest, so that a body that is there already needs no stream. */
    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (current != null) {
            current.start();
        }
        ctx.fireChannelReadComplete();
    }

    /** Netty 4.2's epoll transport fails if it is asked to read after the end of the input. */
    void updateReading(ChannelHandlerContext ctx) {
        ctx.channel()
                .config()
                .setAutoRead(!isInputClosed && pipelined.isEmpty() && (current == null || !current.isFull()));
    }

    /** The current exchange has ended, and the connection stays open. */
    void next(ChannelHandlerContext ctx) {
        if (pipelined.isEmpty() && !isInputClosed) {
            current = null;
            updateReading(ctx);
        } else {
            // As a task, because a chain of immediate responses would overflow the stack.
            Loops.execute(ctx.executor(), () -> resume(ctx));
        }
    }

    private void resume(ChannelHandlerContext ctx) {
        current = null;
        while (!pipelined.isEmpty() && !mustWait(pipelined.element())) {
            receive(ctx, pipelined.remove());
        }
        if (current != null) {
            current.start();
        }
        updateReading(ctx);
        closeIfNoRequestCanEnd(ctx);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE && !isInputClosed) {
            isInputClosed = true;
            updateReading(ctx);
            closeLater(ctx);
            closeIfNoRequestCanEnd(ctx);
        }
        ctx.fireUserEventTriggered(event);
    }

    /** Ends a connection on which the client still sends. Closing it at once would reset it, and the client would lose the response. */
    void closeOutput(ChannelHandlerContext ctx) {
        if (ctx.channel() instanceof DuplexChannel socket) {
            socket.shutdownOutput();
        }
        closeLater(ctx);
    }

    private void closeLater(ChannelHandlerContext ctx) {
        if (timer == null) {
            timer = scheduler.schedule(ctx::close, halfCloseTimeout.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void closeIfNoRequestCanEnd(ChannelHandlerContext ctx) {
        if (isInputClosed && (current == null || !current.isReceived())) {
            ctx.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        handlerRemoved(ctx);
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        pipelined.forEach(ReferenceCountUtil::release);
        pipelined.clear();
        if (timer != null) {
            timer.dispose();
        }
        if (current != null) {
            current.abort();
        }
    }
}
