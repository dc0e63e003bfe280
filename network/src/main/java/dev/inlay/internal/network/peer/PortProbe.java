package dev.inlay.internal.network.peer;

import dev.inlay.peer.PeerAddress;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import java.net.InetAddress;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Opens a TCP connection and closes it. The kernel accepts it, so this also succeeds while the process is paused or overloaded. */
final class PortProbe {

    /** Leaves time for one retransmission. */
    private static final int TIMEOUT_MILLIS = 2000;

    private PortProbe() {}

    static Mono<Void> connect(PeerAddress address, PeerEventLoops loops) {
        // Resolving a name blocks.
        return Mono.fromCallable(() -> InetAddress.getByName(address.host()))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(host -> Mono.create(sink -> new Bootstrap()
                        .group(loops.servers())
                        .channel(loops.clientChannel())
                        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, TIMEOUT_MILLIS)
                        .handler(new ChannelInboundHandlerAdapter())
                        .connect(host, address.port())
                        .addListener(ChannelFutureListener.CLOSE)
                        .addListener(attempt -> {
                            if (attempt.isSuccess()) {
                                sink.success();
                            } else {
                                sink.error(attempt.cause());
                            }
                        })));
    }
}
