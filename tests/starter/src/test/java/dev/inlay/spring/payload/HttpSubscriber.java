package dev.inlay.spring.payload;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.internal.json.JsonText;
import io.cloudevents.CloudEventData;
import io.cloudevents.jackson.JsonCloudEventData;
import io.cloudevents.jackson.JsonFormat;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;

/** An application beside a sidecar that speaks HTTP, and reads its events with the CloudEvents SDK. */
record HttpSubscriber(Arrivals arrivals) {

    static final int SIZE = 6;

    private static final JsonFormat FORMAT = new JsonFormat();

    private static final String SUBSCRIPTIONS = """
            [{"pubsubname": "pubsub", "topic": "events.http", "route": "/one"},
             {"pubsubname": "pubsub", "topic": "events.http-bulk", "route": "/bulk", %1$s},
             {"pubsubname": "pubsub", "topic": "raw.http", "route": "/one", %2$s},
             {"pubsubname": "pubsub", "topic": "raw.http-bulk", "route": "/bulk", %1$s, %2$s},
             {"pubsubname": "pubsub", "topic": "plain.http", "route": "/plain"},
             {"pubsubname": "pubsub", "topic": "headers.http", "route": "/headers"}]
            """.formatted(
                    "\"bulkSubscribe\": {\"enabled\": true, \"maxMessagesCount\": 1}",
                    "\"metadata\": {\"rawPayload\": \"true\"}");

    DisposableServer start() {
        return HttpServer.create()
                .host("127.0.0.1")
                .route(routes -> routes.get(
                                "/dapr/subscribe", (request, response) -> response.sendString(Mono.just(SUBSCRIPTIONS)))
                        .post(
                                "/{way}",
                                (request, response) -> response.sendString(request.receive()
                                        .aggregate()
                                        .asByteArray()
                                        .map(body -> receive(request, body)))))
                .bindNow();
    }

    private String receive(HttpServerRequest request, byte[] body) {
        switch (request.path()) {
            case "one" -> arrivals.add("HTTP", data(body));
            case "plain" -> arrivals.add("HTTP", body);
            case "headers" -> {
                Map<String, String> headers = new TreeMap<>();
                request.requestHeaders()
                        .forEach(header -> headers.put(
                                header.getKey(), new String(header.getValue().getBytes(ISO_8859_1), UTF_8)));
                arrivals.add("HTTP", headers);
            }
            default -> {
                byte[] entry = JsonText.elements(field(body, "entries")).get(0);
                byte[] event = field(entry, "event");
                // Dapr's SDKs decide by the content type whether an entry has a CloudEvent.
                boolean isEvent = JsonText.text(field(entry, "contentType")).equals(JsonFormat.CONTENT_TYPE);
                arrivals.add(
                        "HTTP in bulk",
                        isEvent ? data(event) : Base64.getDecoder().decode(JsonText.text(event)));
                return "{\"statuses\": [{\"entryId\": \"%s\", \"status\": \"SUCCESS\"}]}"
                        .formatted(JsonText.text(field(entry, "entryId")));
            }
        }
        return "{}";
    }

    /** The SDK rounds decimals, so where it has found JSON, the digits are taken from the document. */
    private static byte[] data(byte[] event) {
        CloudEventData data = FORMAT.deserialize(event).getData();
        if (data instanceof JsonCloudEventData) {
            return field(event, "data");
        }
        return data == null ? new byte[0] : data.toBytes();
    }

    private static byte[] field(byte[] object, String name) {
        return Objects.requireNonNull(JsonText.fields(object).get(name));
    }
}
