package dev.inlay.internal.network.api.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Closes connections whose request header is not complete in time, and new connections without any request. Connections
 * that have been used before may be idle.
 *
 * <p>All methods run on the connection's event loop. Invariant: a timer runs only while a header is expected or
 * incomplete, so a header that arrives in one piece needs no timer.
 */
final class HeaderTimeoutHandler extends ChannelInboundHandlerAdapter {

    private static final String NAME = "inlay.headerTimeout";

    private final Duration limit;
    private final Scheduler scheduler;
    private @Nullable Disposable timer;
    private boolean incomplete;
    private boolean inRequest;

    private HeaderTimeoutHandler(Duration limit, Scheduler scheduler) {
        this.limit = limit;
        this.scheduler = scheduler;
    }

    static void addTo(Channel channel, Duration limit, Scheduler scheduler) {
        channel.pipeline().addFirst(NAME, new HeaderTimeoutHandler(limit, scheduler));
    }

    /**
     * A header is complete. For HTTP/2, the channel belongs to one stream, and the handler is on the parent channel.
     */
    static void requestStarted(Channel channel) {
        if (channel.pipeline().get(NAME) instanceof HeaderTimeoutHandler handler) {
            handler.headerCompleted();
        } else if (channel.parent() != null
                && channel.parent().pipeline().get(NAME) instanceof HeaderTimeoutHandler handler) {
            handler.headerCompleted();
            channel.parent().pipeline().remove(handler);
        }
    }

    /** The response has been sent. The next bytes belong to another request. */
    static void requestEnded(Channel channel) {
        if (channel.pipeline().get(NAME) instanceof HeaderTimeoutHandler handler) {
            handler.inRequest = false;
        }
    }

    private void headerCompleted() {
        inRequest = true;
        incomplete = false;
        stopTimer();
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        startTimer(ctx.channel());
        ctx.fireChannelActive();
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        incomplete = !inRequest;
        ctx.fireChannelRead(message);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        if (incomplete && timer == null) {
            startTimer(ctx.channel());
        }
        ctx.fireChannelReadComplete();
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        stopTimer();
        ctx.fireChannelInactive();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        stopTimer();
    }

    private void startTimer(Channel channel) {
        timer = scheduler.schedule(channel::close, limit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void stopTimer() {
        if (timer != null) {
            timer.dispose();
            timer = null;
        }
    }
}
