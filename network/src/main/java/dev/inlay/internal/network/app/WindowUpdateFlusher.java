package dev.inlay.internal.network.app;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2StreamChannel;

/**
 * Flushes HTTP/2 window updates. When a subscriber requests more of a body, Netty 4.1 writes a window update but does
 * not always flush it: if a read was already in progress, the update stays in the buffer and the body never completes.
 */
@Sharable
public final class WindowUpdateFlusher extends ChannelOutboundHandlerAdapter {

    private static final String NAME = "inlay.windowUpdates";
    private static final WindowUpdateFlusher INSTANCE = new WindowUpdateFlusher();

    private WindowUpdateFlusher() {}

    /** Adds the handler to an HTTP/2 stream; ignores other channels. Must be called on the event loop. */
    public static void addTo(Channel channel) {
        if (channel instanceof Http2StreamChannel && channel.pipeline().get(NAME) == null) {
            channel.pipeline().addFirst(NAME, INSTANCE);
        }
    }

    /** Flushing without a pending update is cheap: the stream tracks whether it has written anything. */
    @Override
    public void read(ChannelHandlerContext ctx) {
        ctx.read();
        ctx.flush();
    }
}
