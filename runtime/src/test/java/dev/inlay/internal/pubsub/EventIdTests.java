package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An inbox needs ids that are the same at each delivery, and differ between equal events. */
class EventIdTests extends PubsubFixture {

    private static String id(BrokerMessage message, boolean isRaw) {
        return EventEnvelope.received(message, "pubsub", isRaw)
                .toEvent(byte[].class, JsonCodec.standard())
                .id();
    }

    private static void assertStableAndDistinct(List<BrokerMessage> messages, boolean isRaw) {
        List<String> ids = messages.stream().map(message -> id(message, isRaw)).toList();
        assertThat(ids).hasSizeGreaterThan(1).doesNotHaveDuplicates().doesNotContain("");
        assertThat(messages).map(message -> id(message, isRaw)).isEqualTo(ids);
    }

    private static BrokerMessage message(String data, Map<String, String> metadata) {
        return new BrokerMessage("orders", data.getBytes(UTF_8), metadata);
    }

    @Test
    void a_raw_subscription_gets_the_same_id_at_each_delivery() throws IOException {
        start("", "");
        for (int i = 0; i < 2; i++) {
            publish("orders", "same", PublishOptions.DEFAULT.withMetadata("rawPayload", "true"));
            publish("orders", "same", PublishOptions.DEFAULT);
        }
        assertStableAndDistinct(published, true);
    }

    @Test
    void the_metadata_of_a_bulk_delivery_have_no_id_that_a_publisher_could_reuse() {
        BrokerMessage message = message("same", Map.of(BrokerMessage.ID, "7", "city", "Bern"));
        ReceivedEvent event =
                new ReceivedEvent("pubsub", message, EventEnvelope.received(message, "pubsub", true), true, "/");
        EventBatch batch = new EventBatch("pubsub", "orders", "/", Map.of("1", event));

        assertThat(batch.toJson()).asString(UTF_8).contains("Bern").doesNotContain(BrokerMessage.ID);
        assertThat(batch.toMessage(MessageHeaders.empty()).entries().get(0).metadata())
                .containsOnlyKeys("city");
    }

    @Test
    void a_cloud_event_without_an_id_gets_one_when_it_is_published() throws IOException {
        start("", "");
        PublishOptions asEvent = PublishOptions.DEFAULT.withContentType(EventEnvelope.CONTENT_TYPE);
        for (String event : List.of("{}", "{}", "{\"id\":\"\"}", "{\"id\":null}", "{\"id\":1}", "{\"id\":2}")) {
            publish("orders", event.getBytes(UTF_8), asEvent);
        }
        assertStableAndDistinct(published, false);
    }

    @Test
    void a_record_of_another_kafka_producer_is_known_by_its_position() {
        assertStableAndDistinct(
                List.of(
                        message("same", Map.of("__partition", "0", "__offset", "1", "__timestamp", "5")),
                        message("same", Map.of("__partition", "1", "__offset", "1", "__timestamp", "5")),
                        message("same", Map.of("__partition", "0", "__offset", "2", "__timestamp", "5")),
                        message("same", Map.of("__partition", "0", "__offset", "1", "__timestamp", "6"))),
                true);
    }

    @Test
    void equal_messages_without_any_id_are_not_taken_for_duplicates() {
        BrokerMessage order = message("{\"id\":1,\"source\":\"web\"}", Map.of());
        assertThat(id(order, true)).isNotEqualTo(id(order, true));
    }
}
