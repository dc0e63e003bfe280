package dev.inlay.component.redis.internal;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.channel.ChannelHandler;
import io.netty.handler.flush.FlushConsolidationHandler;

/**
 * Sends commands that are there at the same time in one packet. Lettuce sends each alone, which takes twice the CPU time when
 * many callers share a connection.
 */
final class BatchedFlushes extends FirstHandler {

    /** @param next the customizer of the application, which is called first */
    BatchedFlushes(NettyCustomizer next) {
        super(next);
    }

    @Override
    ChannelHandler create() {
        return new FlushConsolidationHandler(FlushConsolidationHandler.DEFAULT_EXPLICIT_FLUSH_AFTER_FLUSHES, true);
    }
}
