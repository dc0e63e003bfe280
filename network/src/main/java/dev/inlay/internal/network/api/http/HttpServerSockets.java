package dev.inlay.internal.network.api.http;

import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.support.DetachedThreads;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.netty.DisposableServer;
import reactor.netty.NettyPipeline;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.LoopResources;

/**
 * Reactor Netty servers on one or more addresses with the same handler. Thread-safe; {@link #bind} and {@link #close}
 * must not overlap.
 */
final class HttpServerSockets {

    private static final Logger LOG = LoggerFactory.getLogger(HttpApiServer.class);

    /** Go reads this many bytes beyond the limit for headers, so Dapr accepts them. */
    private static final int HEADER_SLACK = 4 << 10;

    private final HttpServer server;
    private final ChannelGroup connections = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final List<DisposableServer> servers = new CopyOnWriteArrayList<>();
    private final List<Path> sockets = new CopyOnWriteArrayList<>();

    /**
     * Settings for connections.
     *
     * @param readBufferSize the maximum size of a request's headers, in bytes
     * @param maxBodySize the maximum body size of requests that upgrade to HTTP/2, in bytes; their bodies are buffered
     * @param http2 whether HTTP/2 without TLS is supported
     * @param headerTimeout the time limit for request headers
     * @param halfCloseTimeout the time limit for responses after the client has closed its side of the connection
     */
    record Settings(
            int readBufferSize, int maxBodySize, boolean http2, Duration headerTimeout, Duration halfCloseTimeout) {}

    HttpServerSockets(Settings settings, LoopResources loops, Scheduler timers, ApiHandler handler) {
        // In an application, these are also the threads of its HTTP clients, which a request of a user would start.
        DetachedThreads.prestart(loops.onServer(LoopResources.DEFAULT_NATIVE));
        int maxHeader = settings.readBufferSize() + HEADER_SLACK;
        this.server = HttpServer.create()
                .runOn(loops)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .protocol(
                        settings.http2()
                                ? new HttpProtocol[] {HttpProtocol.HTTP11, HttpProtocol.H2C}
                                : new HttpProtocol[] {HttpProtocol.HTTP11})
                .httpRequestDecoder(decoder -> decoder.maxInitialLineLength(maxHeader)
                        .maxHeaderSize(maxHeader)
                        .h2cMaxContentLength(settings.maxBodySize()))
                .http2Settings(http2 -> http2.maxHeaderListSize(maxHeader))
                .doOnChannelInit((observer, channel, remote) -> prepare(channel, settings, timers, handler))
                .handle(new Http2Streams(handler));
    }

    private void prepare(Channel channel, Settings settings, Scheduler timers, ApiHandler handler) {
        connections.add(channel);
        HeaderTimeoutHandler.addTo(channel, settings.headerTimeout(), timers);
        if (settings.http2()) {
            UpgradeResponseHandler.addTo(channel);
            LargeUpgradeHandler.addTo(channel);
        }
        channel.pipeline()
                .addBefore(
                        NettyPipeline.HttpTrafficHandler,
                        null,
                        new Http1Connection(handler, settings.halfCloseTimeout(), timers));
    }

    /** Opens another port; 0 for any free one. Fails with a message that contains the address. */
    Mono<SocketAddress> bind(String host, int port) {
        return Mono.fromCallable(() -> host.isEmpty()
                        ? new InetSocketAddress(port)
                        : new InetSocketAddress(withoutBrackets(host), port))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(address -> bind(address, address.getHostString() + ":" + port));
    }

    private static String withoutBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** Opens another Unix domain socket. Deletes the file if a killed process has left it. */
    Mono<SocketAddress> bind(Path socket) {
        return Mono.fromCallable(() -> Files.deleteIfExists(socket))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(deleted -> bind(new DomainSocketAddress(socket.toFile()), socket.toString()))
                .doOnSuccess(address -> sockets.add(socket));
    }

    private Mono<SocketAddress> bind(SocketAddress address, String displayName) {
        return server.bindAddress(() -> address)
                .bind()
                .map(opened -> {
                    servers.add(opened);
                    return opened.address();
                })
                .onErrorMap(error -> new AddressUnavailableException("the HTTP API", displayName, error));
    }

    /** The open addresses. */
    List<SocketAddress> addresses() {
        return servers.stream().<SocketAddress>map(DisposableServer::address).toList();
    }

    /** Rejects new connections. Existing ones stay open. */
    Mono<Void> unbind() {
        return Mono.defer(() -> {
            List<DisposableServer> closing = List.copyOf(servers);
            servers.clear();
            closing.forEach(DisposableServer::dispose);
            return Mono.when(closing.stream().map(DisposableServer::onDispose).toList());
        });
    }

    /** Closes all connections. */
    Mono<Void> close() {
        return Mono.<Void>create(done -> connections.close().addListener(closed -> done.success()))
                .then(Mono.<Void>fromRunnable(this::deleteSockets).subscribeOn(Schedulers.boundedElastic()));
    }

    private void deleteSockets() {
        for (Path socket : sockets) {
            try {
                Files.deleteIfExists(socket);
            } catch (IOException e) {
                LOG.warn("the socket {} could not be deleted: {}", socket, e.getMessage());
            }
        }
        sockets.clear();
    }
}
