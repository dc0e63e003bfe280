package dev.inlay.internal.network.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler.Sharable;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ServerChannel;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** The open connections of a server, for which gRPC has no API. Thread-safe. */
@Sharable
final class AcceptedConnections extends ChannelInboundHandlerAdapter {

    private final Set<Channel> open = ConcurrentHashMap.newKeySet();

    private final Consumer<Channel> onAccept;

    /** @param onAccept gets each connection before gRPC does */
    AcceptedConnections(Consumer<Channel> onAccept) {
        this.onAccept = onAccept;
    }

    ChannelFactory<ServerChannel> addTo(ChannelFactory<? extends ServerChannel> delegate) {
        return () -> {
            ServerChannel channel = delegate.newChannel();
            channel.pipeline().addLast(this);
            return channel;
        };
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored")
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        if (accepted instanceof Channel connection) {
            open.add(connection);
            onAccept.accept(connection);
            connection.closeFuture().addListener(closed -> open.remove(connection));
        }
        context.fireChannelRead(accepted);
    }

    /** gRPC answers this with GOAWAY, so calls in progress can finish. A channel that is not registered has not begun its handshake. */
    void close() {
        open.stream().filter(Channel::isRegistered).forEach(Channel::close);
    }
}
