package dev.inlay.benchmarks.rig;

import io.netty.buffer.Unpooled;
import java.time.Duration;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;

/** An application on Reactor Netty. */
public final class HttpApplication implements AutoCloseable {

    private final DisposableServer server;

    /** @param port 0 for any free one */
    public HttpApplication(int port, Consumer<HttpServerRoutes> routes) {
        server = HttpServer.create().host("127.0.0.1").port(port).route(routes).bindNow();
    }

    public int port() {
        return server.port();
    }

    /** Returns a handler that reads the body of a request and responds with JSON. */
    public static BiFunction<HttpServerRequest, HttpServerResponse, Publisher<Void>> json(
            BiFunction<HttpServerRequest, byte[], Mono<byte[]>> handler) {
        return (request, response) -> request.receive()
                .aggregate()
                .asByteArray()
                .defaultIfEmpty(new byte[0])
                .flatMap(body -> handler.apply(request, body))
                .flatMap(json -> response.header("content-type", "application/json")
                        .sendObject(Unpooled.wrappedBuffer(json))
                        .then());
    }

    /** Returns a handler that reads the body of a request and always responds with the same JSON. */
    public static BiFunction<HttpServerRequest, HttpServerResponse, Publisher<Void>> json(String text) {
        Mono<byte[]> json = Mono.just(Payloads.utf8(text));
        return json((request, body) -> json);
    }

    @Override
    public void close() {
        server.disposeNow(Duration.ofMinutes(1));
    }
}
