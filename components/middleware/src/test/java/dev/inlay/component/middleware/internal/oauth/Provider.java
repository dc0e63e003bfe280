package dev.inlay.component.middleware.internal.oauth;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** An identity provider on a real port, whose responses a test sets. */
final class Provider implements AutoCloseable {

    /** A request to the provider. */
    record Asked(String path, String authorization, String form) {}

    /** A response of the provider. */
    record Answer(int status, String body) {}

    final BlockingQueue<Asked> requests = new LinkedBlockingQueue<>();
    final Map<String, Answer> responses = new ConcurrentHashMap<>();
    private final DisposableServer server;

    Provider() {
        server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> request.receive()
                        .aggregate()
                        .asString(StandardCharsets.UTF_8)
                        .defaultIfEmpty("")
                        .flatMap(form -> {
                            String path = request.uri();
                            String authorization =
                                    String.valueOf(request.requestHeaders().get("authorization"));
                            requests.add(new Asked(path, authorization, form));
                            Answer answer = responses.getOrDefault(path, new Answer(404, ""));
                            return response.status(answer.status())
                                    .sendString(Mono.just(answer.body()))
                                    .then();
                        }))
                .bindNow();
    }

    String url(String path) {
        return "http://127.0.0.1:" + server.port() + path;
    }

    Provider respond(String path, int status, String body) {
        responses.put(path, new Answer(status, body));
        return this;
    }

    @Override
    public void close() {
        server.disposeNow(Duration.ofMinutes(1));
    }
}
