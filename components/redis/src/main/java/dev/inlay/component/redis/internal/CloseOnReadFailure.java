package dev.inlay.component.redis.internal;

import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes a connection on which Lettuce has thrown while it read a reply, as with an {@link Error} in a callback. Lettuce would
 * fail the oldest command and keep the connection, so that each later command would get the reply of the one before it.
 *
 * @param next the customizer that is called first
 */
record CloseOnReadFailure(NettyCustomizer next) implements NettyCustomizer {

    private static final Logger LOG = LoggerFactory.getLogger(CloseOnReadFailure.class);

    @Override
    public void afterBootstrapInitialized(Bootstrap bootstrap) {
        next.afterBootstrapInitialized(bootstrap);
    }

    @Override
    public void afterChannelInitialized(Channel channel) {
        next.afterChannelInitialized(channel);
        ChannelHandlerContext lettuce = channel.pipeline().context(CommandHandler.class);
        if (lettuce != null) {
            channel.pipeline().addBefore(lettuce.name(), null, new Reader(lettuce));
        }
    }

    private static final class Reader extends ChannelInboundHandlerAdapter {

        private final ChannelHandlerContext lettuce;

        Reader(ChannelHandlerContext lettuce) {
            this.lettuce = lettuce;
        }

        /** Calls the handler itself, because Netty would give the exception to that handler alone. */
        @Override
        public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
            ((CommandHandler) lettuce.handler()).channelRead(lettuce, message);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable error) {
            LOG.debug(
                    "The connection to Redis at {} has failed",
                    context.channel().remoteAddress(),
                    error);
            context.fireExceptionCaught(error);
            context.close();
        }
    }
}
