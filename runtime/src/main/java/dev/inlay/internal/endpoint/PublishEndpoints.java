package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeResponse;
import dev.inlay.pubsub.PublishRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import reactor.core.publisher.Mono;

/** The routes for publish/subscribe. */
final class PublishEndpoints implements HttpBlock {

    private final RawPublishClient client;

    PublishEndpoints(ApiBackend backend) {
        this.client = backend.client(RawPublishClient.class);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("PublishEvent", "POST PUT", "v1.0/publish/{pubsubname}/*", this::publish),
                Route.of("BulkPublishEvent", "POST PUT", "v1.0-alpha1/publish/bulk/{pubsubname}/*", this::publishAll),
                Route.of("BulkPublishEvent", "POST PUT", "v1.0/publish/bulk/{pubsubname}/*", this::publishAll));
    }

    private Mono<InvokeResponse> publish(ApiCall call) {
        String pubsub = call.parameter("pubsubname");
        String topic = call.parameter(Route.REMAINDER);
        check(call, pubsub, topic);
        return call.request()
                .body()
                .toBytes(Integer.MAX_VALUE)
                .onErrorMap(
                        error -> !(error instanceof MemoryLimitException),
                        error -> InlayException.of(PubsubError.PUBLISH, topic, pubsub, ErrorMessages.of(error)))
                .flatMap(data -> client.publish(new PublishRequest(
                        pubsub,
                        topic,
                        data,
                        contentType(call),
                        call.metadata(),
                        call.request().headers())))
                .thenReturn(Responses.NO_CONTENT);
    }

    private void check(ApiCall call, String pubsub, String topic) {
        try {
            client.check(pubsub, topic, call.metadata());
        } catch (InlayException e) {
            call.request().body().release();
            throw e;
        }
    }

    private static String contentType(ApiCall call) {
        return Objects.requireNonNullElse(call.request().contentType(), "");
    }

    private Mono<InvokeResponse> publishAll(ApiCall call) {
        String pubsub = call.parameter("pubsubname");
        String topic = call.parameter(Route.REMAINDER);
        check(call, pubsub, topic);
        return call.request()
                .body()
                .toBytes(Integer.MAX_VALUE)
                .map(body -> PublishRequests.events(
                        body,
                        new PublishRequest(
                                pubsub,
                                topic,
                                new byte[0],
                                "",
                                call.metadata(),
                                call.request().headers())))
                .flatMap(
                        events -> BulkLimits.withItems(events.size(), call.metadata(), () -> client.publishAll(events)))
                .map(PublishEndpoints::response);
    }

    private static InvokeResponse response(Map<String, Throwable> failures) {
        if (failures.isEmpty()) {
            return Responses.NO_CONTENT;
        }
        // Errors that concern all events, such as an unknown component, fail the whole request.
        Throwable first = failures.values().iterator().next();
        if (first instanceof InlayException known && known.code() != PubsubError.PUBLISH) {
            throw known;
        }
        return Responses.json(500, Json.write(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("failedEntries");
            for (Map.Entry<String, Throwable> failure : failures.entrySet()) {
                json.writeStartObject();
                json.writeStringField("entryId", failure.getKey());
                json.writeStringField("error", ErrorMessages.of(failure.getValue()));
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeStringField("errorCode", PubsubError.PUBLISH.code());
            json.writeEndObject();
        }));
    }

    @Override
    public void writeMetadata(JsonGenerator json) throws IOException {
        List<Subscription> subscriptions = client.subscriptions();
        if (subscriptions.isEmpty()) {
            return;
        }
        json.writeArrayFieldStart("subscriptions");
        for (Subscription subscription : subscriptions) {
            write(json, subscription);
        }
        json.writeEndArray();
    }

    private static void write(JsonGenerator json, Subscription subscription) throws IOException {
        json.writeStartObject();
        json.writeStringField("pubsubname", subscription.pubsub());
        json.writeStringField("topic", subscription.topic());
        if (!subscription.metadata().isEmpty()) {
            json.writeFieldName("metadata");
            Json.writeStrings(json, subscription.metadata());
        }
        json.writeArrayFieldStart("rules");
        for (Subscription.Route route : subscription.routes()) {
            json.writeStartObject();
            if (!route.match().isEmpty()) {
                json.writeStringField("match", route.match());
            }
            json.writeStringField("path", route.path());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeStringField("deadLetterTopic", subscription.deadLetterTopic());
        json.writeStringField("type", subscription.type().name());
        json.writeEndObject();
    }
}
