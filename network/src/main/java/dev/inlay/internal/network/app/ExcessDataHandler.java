package dev.inlay.internal.network.app;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import org.jspecify.annotations.Nullable;
import reactor.netty.NettyPipeline;
import reactor.netty.channel.ChannelOperations;

/**
 * Closes a connection that receives more data than the announced length of a response. Otherwise the excess would be
 * parsed as the start of the next response, which belongs to another caller. This handler sees the bytes before the
 * HTTP codec; {@link ResponseEndHandler} sits behind the codec and detects the end of a response. HTTP/1.1 only: HTTP/2
 * has frames.
 */
final class ExcessDataHandler extends ChannelInboundHandlerAdapter {

    private boolean awaitingResponse;
    private @Nullable ByteBuf reading;

    private ExcessDataHandler() {}

    static void addTo(Channel channel) {
        ChannelPipeline pipeline = channel.pipeline();
        if (pipeline.get(NettyPipeline.HttpCodec) instanceof HttpClientCodec) {
            ExcessDataHandler handler = new ExcessDataHandler();
            pipeline.addBefore(NettyPipeline.HttpCodec, null, handler);
            pipeline.addBefore(NettyPipeline.ReactiveBridge, null, handler.new ResponseEndHandler());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof ByteBuf bytes)) {
            context.fireChannelRead(message);
        } else if (!awaitingResponse) {
            bytes.release();
            context.close();
        } else {
            // The codec reads from this buffer, so the reader index shows what is left.
            reading = bytes.retain();
            try {
                context.fireChannelRead(bytes);
            } finally {
                reading = null;
                bytes.release();
            }
        }
    }

    private final class ResponseEndHandler extends ChannelDuplexHandler {

        private boolean isInterim;

        @Override
        public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
            awaitingResponse |= message instanceof HttpRequest;
            context.write(message, promise);
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof HttpResponse response) {
                isInterim = response.status().code() == HttpResponseStatus.CONTINUE.code();
            }
            if (message instanceof LastHttpContent && !isInterim) {
                awaitingResponse = false;
                if (reading != null && reading.isReadable()) {
                    closeAfterResponse(context.channel());
                }
            }
            context.fireChannelRead(message);
        }

        /** The response itself is complete and valid, so the connection is closed only after it. */
        private void closeAfterResponse(Channel channel) {
            ChannelOperations<?, ?> exchange = ChannelOperations.get(channel);
            if (exchange != null) {
                exchange.markPersistent(false);
            }
        }
    }
}
