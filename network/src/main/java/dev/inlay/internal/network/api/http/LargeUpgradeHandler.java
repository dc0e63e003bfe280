package dev.inlay.internal.network.api.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;

/**
 * Serves a request with a large body over HTTP/1.1 although it offers an upgrade to HTTP/2, as Java's client does on
 * every new connection. Netty would buffer the whole body before the request is admitted.
 */
final class LargeUpgradeHandler extends ChannelInboundHandlerAdapter {

    private static final int MAX_BUFFERED = 64 << 10;

    /** Adds the handler between the HTTP/1.1 codec and Netty's upgrade handler. */
    static void addTo(Channel channel) {
        ChannelHandlerContext codec = channel.pipeline().context(HttpServerCodec.class);
        if (codec != null) {
            channel.pipeline().addAfter(codec.name(), null, new LargeUpgradeHandler());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (message instanceof HttpRequest request
                && request.headers().contains(HttpHeaderNames.UPGRADE)
                && request.decoderResult().isSuccess()
                && (HttpUtil.isTransferEncodingChunked(request)
                        || HttpUtil.getContentLength(request, 0L) > MAX_BUFFERED)) {
            request.headers().remove(HttpHeaderNames.UPGRADE);
        }
        ctx.fireChannelRead(message);
    }
}
