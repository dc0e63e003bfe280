package dev.inlay.component.redis.internal;

import io.lettuce.core.RedisException;
import io.lettuce.core.protocol.CommandHandler;
import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Fails pending commands when their connection closes. Lettuce would send them again after reconnecting, but the server
 * may have executed them already: a repeated write increments the version twice, and a repeated first write is
 * rejected. So each command is sent at most once, and the resiliency policies decide about a retry.
 */
final class FailPendingOnDisconnect extends FirstHandler {

    /** @param next the customizer of the application, which is called first */
    FailPendingOnDisconnect(NettyCustomizer next) {
        super(next);
    }

    @Override
    ChannelHandler create() {
        // First in the pipeline: it must run before Lettuce keeps the commands for the next connection.
        return new PendingCommands();
    }

    private static final class PendingCommands extends ChannelInboundHandlerAdapter {

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            CommandHandler handler = context.pipeline().get(CommandHandler.class);
            if (handler != null) {
                handler.drainQueue()
                        .forEach(command -> command.completeExceptionally(
                                new RedisException("the connection was lost before the reply came")));
            }
            context.fireChannelInactive();
        }
    }
}
