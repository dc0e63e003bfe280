package dev.inlay.internal.network.http;

import reactor.core.scheduler.Schedulers;
import reactor.netty.http.server.HttpServer;

/** Creates the servers of Reactor Netty that answer requests of HTTP/1.1. */
public final class HttpServers {

    private HttpServers() {}

    /**
     * A server whose keep-alive connections never stop reading.
     *
     * <p>Reactor Netty queues a request that arrives before it has cleaned up after the previous response. If the
     * handler answers that request at once, while its end is still in the queue, the connection is not read again and
     * the next request hangs (issue 4361 of Reactor Netty). So the handler runs in the next task of the event loop.
     */
    public static HttpServer create() {
        return HttpServer.create()
                .mapHandle((response, connection) -> response.subscribeOn(
                        Schedulers.fromExecutor(connection.channel().eventLoop())));
    }
}
