package dev.inlay.internal.network.app;

import dev.inlay.internal.message.Verbs;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.time.TimeSource;
import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.resolver.DefaultAddressResolverGroup;
import java.io.EOFException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.http.HttpResources;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.SslProvider;
import reactor.netty.tcp.TcpClient;
import reactor.netty.tcp.TcpSslContextSpec;

/**
 * Connections to an application that speaks HTTP/1.1, with or without TLS. Reactor Netty opens the sockets. Its HTTP client is not used,
 * because it needs more CPU time than all else in a call. Thread-safe.
 */
final class Http1Connections implements AppConnections {

    private final int maxConnections;
    private final @Nullable LoopResources loops;
    private final @Nullable Supplier<Channel> inProcess;
    private final TimeSource time;

    private volatile @Nullable Route route;

    private record Route(URI target, LoopResources loops, Http1Pool pool) {

        boolean isFor(URI otherTarget, LoopResources otherLoops) {
            return target.equals(otherTarget) && loops.equals(otherLoops);
        }
    }

    /** @param loops null for those that Reactor Netty's clients share */
    Http1Connections(int maxConnections, @Nullable LoopResources loops, TimeSource time) {
        this(maxConnections, loops, null, time);
    }

    /** @param inProcess opens a connection without a socket and without an event loop; null for sockets */
    Http1Connections(
            int maxConnections, @Nullable LoopResources loops, @Nullable Supplier<Channel> inProcess, TimeSource time) {
        this.inProcess = inProcess;
        this.maxConnections = maxConnections;
        this.loops = loops;
        this.time = time.uncontrolled();
    }

    @Override
    public Mono<InvokeResponse> exchange(URI target, InvokeRequest request) {
        Route known = route;
        LoopResources chosen = loops == null ? HttpResources.get() : loops;
        Http1Pool current = known != null && known.isFor(target, chosen) ? known.pool() : poolFor(target, chosen);
        if (request.body().length() < 0 && Verbs.isUsuallyEmpty(request.verb())) {
            // The server that has received the body counts it while it is buffered.
            return request.body()
                    .toBytes(Integer.MAX_VALUE)
                    .flatMap(body -> current.exchange(request.withBody(MessageBody.of(body))));
        }
        return current.exchange(request);
    }

    /** A web server that restarts may get another port, and Spring replaces the shared loops when any of its contexts stops. */
    private synchronized Http1Pool poolFor(URI target, LoopResources chosen) {
        Route current = route;
        if (current == null || !current.isFor(target, chosen)) {
            closePool();
            current = new Route(target, chosen, newPool(target, chosen));
            route = current;
        }
        return current.pool();
    }

    private Http1Pool newPool(URI target, LoopResources chosen) {
        EventLoopGroup group = chosen.onClient(LoopResources.DEFAULT_NATIVE);
        if (inProcess == null) {
            return new Http1Pool(target, maxConnections, group::next, false, connect(target, chosen), time);
        }
        Supplier<EventLoop> nearest = () -> {
            EventLoop current = Loops.current();
            return current == null ? group.next() : current;
        };
        return new Http1Pool(target, maxConnections, nearest, true, register(inProcess, nearest), time);
    }

    /** Opens a connection without a socket, and emits it on its event loop. */
    private static Mono<Channel> register(Supplier<Channel> inProcess, Supplier<EventLoop> loops) {
        return Mono.<EventLoop>create(sink -> {
                    EventLoop loop = loops.get();
                    if (!Loops.execute(loop, () -> sink.success(loop))) {
                        sink.error(new EOFException("the runtime has stopped"));
                    }
                })
                // On the loop itself, the registration is complete at once. If it fails, it closes the channel.
                .map(loop -> loop.register(inProcess.get()).channel());
    }

    private static Mono<Channel> connect(URI target, LoopResources loops) {
        TcpClient client = TcpClient.newConnection();
        if (!AppConnections.needsDns(target)) {
            client = client.resolver(DefaultAddressResolverGroup.INSTANCE);
        }
        if ("https".equals(target.getScheme())) {
            SslProvider.GenericSslContextSpec<SslContextBuilder> trustAll =
                    TcpSslContextSpec.forClient().configure(HttpAppChannel::trustAnyCertificate);
            client = client.secure(tls -> tls.sslContext(trustAll));
        }
        InetSocketAddress address = AppConnections.addressOf(target);
        return client.runOn(loops)
                .host(address.getHostString())
                .port(address.getPort())
                .connect()
                .map(Connection::channel);
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(this::closePool);
    }

    private void closePool() {
        Route current = route;
        if (current != null) {
            current.pool().close();
        }
    }
}
