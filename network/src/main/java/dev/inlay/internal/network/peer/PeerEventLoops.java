package dev.inlay.internal.network.peer;

import dev.inlay.internal.network.app.Loops;
import dev.inlay.internal.support.DetachedThreads;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.ServerSocketChannel;
import io.netty.channel.socket.SocketChannel;
import java.util.concurrent.Executor;
import java.util.stream.StreamSupport;
import reactor.netty.resources.LoopResources;

/**
 * Provides Reactor Netty's event loops to gRPC. Calls then run on threads that Reactor treats as non-blocking, without
 * thread switches between gRPC and Reactor, and with the native transport if there is one.
 */
record PeerEventLoops(LoopResources loops) {

    EventLoopGroup acceptors() {
        return loops.onServerSelect(LoopResources.DEFAULT_NATIVE);
    }

    EventLoopGroup servers() {
        return loops.onServer(LoopResources.DEFAULT_NATIVE);
    }

    /** Starts the threads of {@link #servers}. */
    void prestart() {
        DetachedThreads.prestart(servers());
        Loops.adopt(servers());
    }

    /** The loop of {@link #servers} that runs on this thread. */
    Executor current() {
        return StreamSupport.stream(servers().spliterator(), false)
                .filter(loop -> loop.inEventLoop())
                .findFirst()
                .orElseThrow();
    }

    int count() {
        return (int) StreamSupport.stream(servers().spliterator(), false).count();
    }

    EventLoopGroup clients() {
        return loops.onClient(LoopResources.DEFAULT_NATIVE);
    }

    Class<? extends ServerChannel> serverChannel() {
        return loops.onChannelClass(ServerSocketChannel.class, acceptors());
    }

    /**
     * Reactor Netty does not provide this class. In each native transport it is in the same package as the channel for
     * ports.
     */
    Class<? extends ServerChannel> serverDomainSocketChannel() {
        String name = serverChannel().getName().replace("ServerSocket", "ServerDomainSocket");
        try {
            if (LoopResources.hasNativeSupport()) {
                return Class.forName(name, true, serverChannel().getClassLoader())
                        .asSubclass(ServerChannel.class);
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(noDomainSockets(), e);
        }
        throw new IllegalStateException(noDomainSockets());
    }

    private static String noDomainSockets() {
        return "Unix domain sockets are not available on this system (expected: Linux or macOS, and in an application of its own the"
                + " module netty-transport-native-epoll or -kqueue); use a port instead";
    }

    Class<? extends SocketChannel> clientChannel() {
        return loops.onChannelClass(SocketChannel.class, clients());
    }
}
