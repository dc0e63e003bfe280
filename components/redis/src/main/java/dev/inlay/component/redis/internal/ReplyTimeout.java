package dev.inlay.component.redis.internal;

import dev.inlay.time.TimeSource;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;

/**
 * Closes a connection that has returned nothing since a command was sent, after the longest time that a reply may take.
 * Lettuce then opens a new one. Without this, a connection through a broken load balancer or to a stopped server stays
 * open forever.
 */
final class ReplyTimeout extends FirstHandler {

    private static final Logger LOG = LoggerFactory.getLogger(ReplyTimeout.class);

    private final TimeSource time;
    private final Duration limit;

    /**
     * @param next the customizer of the application, which is called first
     * @param limit the longest time that a reply may take
     */
    ReplyTimeout(NettyCustomizer next, TimeSource time, Duration limit) {
        super(next);
        this.time = time;
        this.limit = limit;
    }

    @Override
    ChannelHandler create() {
        return new Watch();
    }

    /** For one connection, on its event loop. At most one look at the clock is planned at a time. */
    private final class Watch extends ChannelDuplexHandler {

        private boolean waiting;
        private @Nullable Disposable planned;
        private long sentAt;

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            if (!waiting) {
                waiting = true;
                sentAt = time.nanoTime();
                plan(context, limit);
            }
            context.write(message, promise);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            waiting = false;
            context.fireChannelRead(message);
        }

        /** The event loop may stop with the connection, and would reject the next check. */
        @Override
        public void channelInactive(ChannelHandlerContext context) {
            if (planned != null) {
                planned.dispose();
            }
            context.fireChannelInactive();
        }

        private void plan(ChannelHandlerContext context, Duration delay) {
            if (planned == null) {
                planned = time.scheduler()
                        .schedule(
                                () -> context.executor().execute(() -> look(context)),
                                delay.toNanos(),
                                TimeUnit.NANOSECONDS);
            }
        }

        private void look(ChannelHandlerContext context) {
            planned = null;
            if (!waiting || !context.channel().isActive()) {
                return;
            }
            Duration left = limit.minus(time.since(sentAt));
            if (left.isNegative() || left.isZero()) {
                LOG.warn(
                        "Redis at {} has not answered for {} ms; connecting again",
                        context.channel().remoteAddress(),
                        limit.toMillis());
                context.close();
            } else {
                plan(context, left);
            }
        }
    }
}
