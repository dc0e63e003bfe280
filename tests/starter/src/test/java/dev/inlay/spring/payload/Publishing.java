package dev.inlay.spring.payload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.PublishRequest;
import io.cloudevents.core.builder.CloudEventBuilder;
import io.cloudevents.jackson.JsonFormat;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprPubsubProtos.BulkPublishRequest;
import io.dapr.v1.DaprPubsubProtos.BulkPublishRequestEntry;
import io.dapr.v1.DaprPubsubProtos.PublishEventRequest;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

/** The ways to publish bytes. */
enum Publishing {
    CLIENT,
    RAW_CLIENT,
    HTTP,
    GRPC,
    GRPC_BULK,
    /** The two steps that every outbox takes; it stores the request between them. */
    OUTBOX,
    CLOUD_EVENT,
    /** An event that the CloudEvents SDK has written. */
    READY_JSON,
    OTHER_PRODUCER,
    KAFKA_BINARY_MODE,
    AMQP_BINARY_MODE,
    JMS_BINARY_MODE,
    HTTP_BINARY_MODE;

    /** Those that can leave the CloudEvent out. */
    static final List<Publishing> RAW = List.of(CLIENT, RAW_CLIENT, HTTP, GRPC, GRPC_BULK, OUTBOX, OTHER_PRODUCER);

    private static final HttpClient WEB =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    /** Without a CloudEvent if the topic's name begins with {@code raw}. */
    void publish(Deployment to, String topic, String type, byte[] data) throws IOException, InterruptedException {
        boolean isRaw = topic.startsWith("raw");
        Map<String, String> metadata = isRaw ? Map.of("rawPayload", "true") : Map.of();
        PublishOptions options = new PublishOptions(type, metadata, false);
        RawPublishClient raw = to.runtime.client(RawPublishClient.class);
        PublishClient client = to.runtime.client(PublishClient.class);
        switch (this) {
            case CLIENT -> client.blocking().publish("pubsub", topic, data, options);
            case RAW_CLIENT ->
                raw.publish(new PublishRequest("pubsub", topic, data, type, metadata, MessageHeaders.empty()))
                        .block(Deployment.LIMIT);
            case HTTP ->
                assertThat(post(to, "pubsub/" + topic + "?metadata.rawPayload=" + isRaw, type, data))
                        .isEqualTo(204);
            case GRPC ->
                assertThat(DaprGrpc.newBlockingStub(to.grpcApi)
                                .publishEvent(PublishEventRequest.newBuilder()
                                        .setPubsubName("pubsub")
                                        .setTopic(topic)
                                        .setDataContentType(type)
                                        .setData(ByteString.copyFrom(data))
                                        .putAllMetadata(metadata)
                                        .build()))
                        .isNotNull();
            case GRPC_BULK ->
                assertThat(DaprGrpc.newBlockingStub(to.grpcApi)
                                .bulkPublishEvent(BulkPublishRequest.newBuilder()
                                        .setPubsubName("pubsub")
                                        .setTopic(topic)
                                        .putAllMetadata(metadata)
                                        .addEntries(BulkPublishRequestEntry.newBuilder()
                                                .setEntryId("1")
                                                .setContentType(type)
                                                .setEvent(ByteString.copyFrom(data)))
                                        .build())
                                .getFailedEntriesList())
                        .isEmpty();
            case OUTBOX -> {
                EventPreparation events = to.runtime.client(EventPreparation.class);
                events.withPublisher(request -> events.prepare(request).flatMap(raw::publish))
                        .blocking()
                        .publish("pubsub", topic, data, options);
            }
            case CLOUD_EVENT ->
                client.blocking()
                        .publish(
                                "pubsub",
                                topic,
                                new CloudEvent<>(
                                        "1", "till", "sold", null, null, data, Map.of("datacontenttype", type)));
            case READY_JSON ->
                assertThat(post(to, "pubsub/" + topic, JsonFormat.CONTENT_TYPE, structured(type, data)))
                        .isEqualTo(204);
            case OTHER_PRODUCER -> produce(to, topic, isRaw ? data : structured(type, data), Map.of());
            case KAFKA_BINARY_MODE -> produce(to, topic, data, headers("ce_", "content-type", type));
            case AMQP_BINARY_MODE -> produce(to, topic, data, headers("cloudEvents:", "contentType", type));
            case JMS_BINARY_MODE -> produce(to, topic, data, headers("cloudEvents_", "contentType", type));
            case HTTP_BINARY_MODE -> produce(to, topic, data, headers("ce-", "Content-Type", type));
        }
    }

    /**
     * Publishes with the bulk route of the HTTP API, whose events are values of JSON.
     *
     * @return the status
     */
    static int postInBulk(Deployment to, String topic, String type, Object event)
            throws IOException, InterruptedException {
        byte[] entries =
                JsonCodec.standard().encode(List.of(Map.of("entryId", "1", "contentType", type, "event", event)));
        return post(to, "bulk/pubsub/" + topic, "application/json", entries);
    }

    /** Writes a message to the broker without a runtime. */
    static void produce(Deployment to, String topic, byte[] data, Map<String, String> headers) {
        to.broker.publish(new BrokerMessage(topic, data, headers)).block(Deployment.LIMIT);
    }

    static Map<String, String> headers(String prefix, String typeHeader, String type) {
        return Map.of(
                prefix + "specversion",
                "1.0",
                prefix + "id",
                "1",
                prefix + "source",
                "till",
                prefix + "type",
                "sold",
                typeHeader,
                type);
    }

    private static byte[] structured(String type, byte[] data) {
        // Always as base64: the SDK does not check that other data are JSON or UTF-8.
        return new JsonFormat(true, false)
                .serialize(CloudEventBuilder.v1()
                        .withId("1")
                        .withSource(URI.create("till"))
                        .withType("sold")
                        .withData(type, data)
                        .build());
    }

    private static int post(Deployment to, String path, String type, byte[] body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(to.httpApi.resolve("/v1.0/publish/" + path))
                .header("content-type", type)
                .timeout(Deployment.LIMIT)
                .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                .build();
        return WEB.send(request, HttpResponse.BodyHandlers.ofString(UTF_8)).statusCode();
    }
}
