package dev.inlay.services.aws;

import static dev.inlay.services.aws.AwsFixture.eventually;
import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.services.JsonFixture;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.sqs.SqsClient;

/** The items and messages that a release has left in DynamoDB and SQS. */
class StoredAwsTests {

    private static final byte[] ORDER = "{\"product\":\"Grüntee\"}".getBytes(UTF_8);
    private static final byte[] PICTURE = {0, -1, 't'};
    private static final String TOPIC = "released/orders";

    @RegisterExtension
    final AwsFixture aws = new AwsFixture();

    @Test
    void items_open_with_their_values_etags_and_expiry_and_can_be_replaced() throws IOException {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeTo(Instant.parse("2026-11-02T08:30:00Z"));
        Map<String, String> fields = Map.of("table", loadTable(), "ttlAttributeName", "expiry");
        StateStore store =
                aws.open(aws.manifest("state.aws.dynamodb").with(fields).at(TimeSource.of(clock)), StateStore.class);

        StoredValue order = get(store, "shop||order");
        assertThat(order.value().bytes()).isEqualTo(ORDER);
        assertThat(order.etag()).isEqualTo("a1fee796f58dce85");
        assertThat(order.expiresAt()).isNull();
        assertThat(get(store, "shop||picture").value().bytes()).isEqualTo(PICTURE);
        assertThat(get(store, "shop||empty").value().bytes()).isEmpty();
        assertThat(get(store, "shop||Cart||ann||items").value().bytes())
                .asString(UTF_8)
                .isEqualTo("[1,2]");
        assertThat(get(store, "shop||session").value().bytes()).asString(UTF_8).isEqualTo("\"ann\"");
        assertThat(get(store, "shop||session").expiresAt()).isEqualTo("2026-11-02T09:00:00Z");

        await(store.set(new StoreSet(
                "shop||order",
                StateValue.raw(PICTURE),
                order.etag(),
                Concurrency.FIRST_WRITE,
                Consistency.UNSPECIFIED,
                null,
                Map.of())));
        clock.advanceTimeBy(Duration.ofHours(1));

        assertThat(get(store, "shop||order").value().bytes()).isEqualTo(PICTURE);
        assertThat(await(store.get(new StoreGet("shop||session")))).isNull();
    }

    private static StoredValue get(StateStore store, String key) {
        return result(store.get(new StoreGet(key)));
    }

    private String loadTable() throws IOException {
        String table = aws.server.createTable("key");
        try (DynamoDbClient client = aws.server.client(DynamoDbClient.builder())) {
            for (JsonNode stored : JsonFixture.read("89d4ba38/state-dynamodb.txt")) {
                Map<String, AttributeValue> item = new HashMap<>();
                for (Map.Entry<String, JsonNode> field : stored.properties()) {
                    item.put(field.getKey(), attribute(field.getValue()));
                }
                client.putItem(put -> put.tableName(table).item(item));
            }
        }
        return table;
    }

    private static AttributeValue attribute(JsonNode typed) throws IOException {
        if (typed.has("B")) {
            return AttributeValue.fromB(SdkBytes.fromByteArray(typed.get("B").binaryValue()));
        }
        return typed.has("N")
                ? AttributeValue.fromN(typed.get("N").asText())
                : AttributeValue.fromS(typed.get("S").asText());
    }

    @ParameterizedTest
    @CsvSource({"89d4ba38/events-sqs.txt, false", "89d4ba38/events-sqs-fifo.txt, true"})
    void messages_reach_the_subscriber_of_their_topic_with_data_and_metadata(String fixture, String fifo)
            throws IOException {
        Map<String, String> fields =
                Map.of("consumerID", "released.shop", "fifo", fifo, "assetsManagementTimeoutSeconds", "30");
        MessageBroker broker = aws.open(aws.manifest("pubsub.aws.snssqs").with(fields), MessageBroker.class);
        await(broker.createGroup(TOPIC, ""));
        loadQueue(fixture);
        List<BrokerMessage> received = new CopyOnWriteArrayList<>();

        Disposable subscription = broker.subscribe(
                        SubscribeRequest.of(TOPIC), message -> Mono.fromRunnable(() -> received.add(message)))
                .subscribe();

        try {
            eventually(() -> assertThat(received)
                    .extracting(BrokerMessage::topic, BrokerMessage::data, BrokerMessage::metadata)
                    .containsExactlyInAnyOrder(
                            tuple(TOPIC, ORDER, Map.of("partitionKey", "東京", "note", "a b&c=d")),
                            tuple(TOPIC, PICTURE, Map.of()),
                            tuple(TOPIC, new byte[0], Map.of())));
        } finally {
            subscription.dispose();
        }
    }

    /** Fails unless the broker has given its queue the name that the release gave it. */
    private void loadQueue(String fixture) throws IOException {
        try (SqsClient sqs = aws.server.client(SqsClient.builder())) {
            for (JsonNode message : JsonFixture.read(fixture)) {
                String url = sqs.getQueueUrl(
                                get -> get.queueName(message.get("queue").asText()))
                        .queueUrl();
                sqs.sendMessage(send -> send.queueUrl(url)
                        .messageBody(message.get("body").toString())
                        .messageGroupId(message.path("group").textValue())
                        .messageDeduplicationId(message.path("deduplicationId").textValue()));
            }
        }
    }
}
