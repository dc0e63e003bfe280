package dev.inlay.internal.network.peer;

import dev.inlay.internal.memory.MemoryBudget;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameListener;
import io.netty.handler.codec.http2.Http2FrameListenerDecorator;

/**
 * Frees the bytes of refused calls. gRPC keeps the frames of an incomplete message as slices of the connection's read
 * buffers, which also contain the frames of other calls, and a client goes on sending those of a refused call. So after
 * the first refusal in the life of a connection, each of its frames gets a buffer of its own.
 */
final class DataFrameCopier extends ChannelInboundHandlerAdapter {

    private final long earlierRefusals = MemoryBudget.PROCESS.refusals();

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        Http2ConnectionHandler http2 = MemoryBudget.PROCESS.refusals() == earlierRefusals
                ? null
                : context.pipeline().get(Http2ConnectionHandler.class);
        if (http2 != null) {
            Http2ConnectionDecoder decoder = http2.decoder();
            decoder.frameListener(new CopyingListener(decoder.frameListener()));
            context.pipeline().remove(this);
        }
        context.fireChannelRead(bytes);
    }

    private static final class CopyingListener extends Http2FrameListenerDecorator {

        CopyingListener(Http2FrameListener listener) {
            super(listener);
        }

        @Override
        public int onDataRead(ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean isLast)
                throws Http2Exception {
            ByteBuf copy = data.copy();
            try {
                return super.onDataRead(context, stream, copy, padding, isLast);
            } finally {
                copy.release();
            }
        }
    }
}
