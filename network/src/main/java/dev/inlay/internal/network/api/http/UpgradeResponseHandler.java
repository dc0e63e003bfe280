package dev.inlay.internal.network.api.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;

/**
 * Writes {@code Connection: Upgrade} in the response to an upgrade to HTTP/2, as Go does. Netty writes it in lower
 * case, which some clients do not accept. Removes itself after that response.
 */
final class UpgradeResponseHandler extends ChannelOutboundHandlerAdapter {

    private static final String UPGRADE = "Upgrade";

    /** Adds the handler directly behind the HTTP/1.1 codec, where Netty's upgrade response passes. */
    static void addTo(Channel channel) {
        ChannelHandlerContext codec = channel.pipeline().context(HttpServerCodec.class);
        if (codec != null) {
            channel.pipeline().addAfter(codec.name(), null, new UpgradeResponseHandler());
        }
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        boolean isUpgrade = message instanceof HttpResponse response
                && response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
        if (isUpgrade) {
            ((HttpResponse) message).headers().set(HttpHeaderNames.CONNECTION, UPGRADE);
        }
        ctx.write(message, promise);
        if (isUpgrade) {
            ctx.pipeline().remove(this);
        }
    }
}
