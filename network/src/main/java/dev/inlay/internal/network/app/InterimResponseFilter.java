package dev.inlay.internal.network.app;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import reactor.netty.NettyPipeline;
import reactor.netty.http.client.HttpClient;

/**
 * Removes interim responses, such as 102 and 103, from a connection. Reactor Netty would take one for the final
 * response, and then return the final response to the next request on the connection. It handles 100 itself; 101 is a
 * final response.
 */
public final class InterimResponseFilter extends ChannelInboundHandlerAdapter {

    private boolean skipping;

    private InterimResponseFilter() {}

    /** Adds this filter, and {@link ExcessDataHandler}, to all connections of a client. */
    public static HttpClient addTo(HttpClient client) {
        return client.doOnChannelInit((observer, channel, address) -> {
            channel.pipeline().addBefore(NettyPipeline.ReactiveBridge, null, new InterimResponseFilter());
            ExcessDataHandler.addTo(channel);
        });
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpResponse response && isInterim(response.status())) {
            skipping = !(message instanceof FullHttpResponse);
        } else if (skipping) {
            skipping = !(message instanceof LastHttpContent);
        } else {
            context.fireChannelRead(message);
            return;
        }
        ReferenceCountUtil.release(message);
        context.read();
    }

    static boolean isInterim(HttpResponseStatus status) {
        return status.codeClass() == HttpStatusClass.INFORMATIONAL
                && status.code() != HttpResponseStatus.CONTINUE.code()
                && status.code() != HttpResponseStatus.SWITCHING_PROTOCOLS.code();
    }
}
