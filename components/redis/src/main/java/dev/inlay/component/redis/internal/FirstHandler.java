package dev.inlay.component.redis.internal;

import io.lettuce.core.resource.NettyCustomizer;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;

/** Gives each connection a handler of its own, before those that it has. */
abstract class FirstHandler implements NettyCustomizer {

    private final NettyCustomizer next;

    /** @param next the customizer of the application, which is called first */
    FirstHandler(NettyCustomizer next) {
        this.next = next;
    }

    /** A handler for one connection. */
    abstract ChannelHandler create();

    @Override
    public final void afterBootstrapInitialized(Bootstrap bootstrap) {
        next.afterBootstrapInitialized(bootstrap);
    }

    @Override
    public final void afterChannelInitialized(Channel channel) {
        next.afterChannelInitialized(channel);
        channel.pipeline().addFirst(create());
    }
}
