package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.SubscriptionStatus;
import dev.inlay.message.InvokeResponse;
import dev.inlay.pubsub.BrokerMessage;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Additions to Dapr's API: what waits for the subscriptions, and dead letters. */
final class TopicEndpoints implements HttpBlock {

    private static final String DEAD_LETTERS = "v1.0-alpha1/dead-letters/{pubsubname}/*";
    private static final int DEFAULT_MESSAGES = 10;

    private final RawTopicClient topics;

    TopicEndpoints(ApiBackend backend) {
        this.topics = backend.client(RawTopicClient.class);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.of("ListSubscriptions", "GET", "v1.0-alpha1/subscriptions", this::subscriptions),
                Route.of("ListDeadLetters", "GET", DEAD_LETTERS, this::deadLetters),
                Route.of("ReplayDeadLetters", "POST", DEAD_LETTERS, this::replay),
                Route.of("DiscardDeadLetters", "DELETE", DEAD_LETTERS, this::discard));
    }

    private Mono<InvokeResponse> replay(ApiCall call) {
        String pubsub = pubsub(call);
        if (isForAll(call)) {
            throw InlayException.of(
                    CommonError.BAD_REQUEST, "all is 'true' (expected: a replay for each subscription, without all)");
        }
        return progress(topics.replay(pubsub, topic(call)));
    }

    private Mono<InvokeResponse> discard(ApiCall call) {
        String pubsub = pubsub(call);
        return progress(isForAll(call) ? topics.discardAll(pubsub, topic(call)) : topics.discard(pubsub, topic(call)));
    }

    /** Whether the call is for the whole dead letter topic. */
    private static boolean isForAll(ApiCall call) {
        String all = call.query("all");
        if (all != null && !all.equals("true") && !all.equals("false")) {
            throw InlayException.of(CommonError.BAD_REQUEST, "all is '" + all + "' (expected: true or false)");
        }
        return "true".equals(all);
    }

    private static String pubsub(ApiCall call) {
        call.request().body().release();
        return call.parameter("pubsubname");
    }

    private static String topic(ApiCall call) {
        return call.parameter(Route.REMAINDER);
    }

    private Mono<InvokeResponse> subscriptions(ApiCall call) {
        return topics.subscriptions()
                .map(found -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("subscriptions");
                    for (SubscriptionStatus status : found) {
                        json.writeStartObject();
                        json.writeStringField(
                                "pubsubname", status.subscription().pubsub());
                        json.writeStringField("topic", status.subscription().topic());
                        writeCount(json, "waiting", status.waiting());
                        json.writeStringField(
                                "deadLetterTopic", status.subscription().deadLetterTopic());
                        writeCount(json, "deadLetters", status.deadLetters());
                        if (status.hasCountFailed()) {
                            json.writeBooleanField("countFailed", true);
                        }
                        json.writeEndObject();
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                })));
    }

    private static void writeCount(JsonGenerator json, String name, @Nullable Long count) throws IOException {
        if (count != null) {
            json.writeNumberField(name, count);
        }
    }

    private Mono<InvokeResponse> deadLetters(ApiCall call) {
        int limit = call.limit(DEFAULT_MESSAGES);
        String pubsub = pubsub(call);
        return (isForAll(call)
                        ? topics.allDeadLetters(pubsub, topic(call), limit)
                        : topics.deadLetters(pubsub, topic(call), limit))
                .map(found -> Responses.json(200, Json.write(json -> {
                    json.writeStartObject();
                    json.writeArrayFieldStart("messages");
                    for (BrokerMessage message : found) {
                        write(json, message);
                    }
                    json.writeEndArray();
                    json.writeEndObject();
                })));
    }

    /** Most messages are CloudEvents. The others are any bytes. */
    private static void write(JsonGenerator json, BrokerMessage message) throws IOException {
        json.writeStartObject();
        if (Json.isDocument(message.data())) {
            json.writeFieldName("event");
            Json.writeDocument(json, message.data());
        } else {
            json.writeBinaryField("data_base64", message.data());
        }
        json.writeFieldName("metadata");
        Json.writeStrings(json, message.metadata());
        json.writeEndObject();
    }

    private static Mono<InvokeResponse> progress(Mono<RawTopicClient.Progress> change) {
        return change.map(progress -> Responses.json(200, Json.write(json -> {
            json.writeStartObject();
            json.writeNumberField("messages", progress.messages());
            json.writeBooleanField("isComplete", progress.isComplete());
            json.writeEndObject();
        })));
    }
}
