package dev.inlay.brokers;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

/** An application behind a sidecar, which subscribes to a topic of the component {@code pubsub} and accepts every event. */
final class SubscribingApplication implements AutoCloseable {

    private static final TypeRef<Map<String, Object>> DOCUMENT = new TypeRef<>() {};

    private final List<String> received = new CopyOnWriteArrayList<>();
    private final DisposableServer server;

    SubscribingApplication(String topic) {
        String subscription =
                "[{\"pubsubname\": \"pubsub\", \"topic\": \"%s\", \"route\": \"/events\"}]".formatted(topic);
        server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .route(routes -> routes.get("/dapr/subscribe", (request, response) -> response.header(
                                        "content-type", "application/json")
                                .sendString(Mono.just(subscription), StandardCharsets.UTF_8))
                        .post("/events", (request, response) -> request.receive()
                                .aggregate()
                                .asByteArray()
                                .doOnNext(event -> received.add(data(event)))
                                .then(response.send())))
                .bindNow();
    }

    /** The data of a CloudEvent. */
    static String data(byte[] event) {
        Map<String, Object> document = JsonCodec.standard().decode(event, DOCUMENT.type());
        return String.valueOf(Objects.requireNonNull(document).get("data"));
    }

    int port() {
        return server.port();
    }

    /** The data of the events so far. */
    List<String> received() {
        return received;
    }

    @Override
    public void close() {
        server.disposeNow(Duration.ofMinutes(1));
    }
}
