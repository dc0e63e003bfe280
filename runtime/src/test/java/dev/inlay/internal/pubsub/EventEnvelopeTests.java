package dev.inlay.internal.pubsub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishRequest;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventEnvelopeTests {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05.678Z");
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

    @Test
    void json_is_wrapped_without_losing_a_digit() {
        String event = json("{\"price\": 1.10, \"id\": 12345678901234567890}", "application/json", Map.of());

        assertThat(event)
                .contains("\"data\":{\"price\":1.10,\"id\":12345678901234567890}")
                .contains("\"specversion\":\"1.0\"", "\"type\":\"com.dapr.event.sent\"", "\"source\":\"shop\"")
                .contains("\"topic\":\"orders\"", "\"pubsubname\":\"pubsub\"", "\"time\":\"2026-01-02T03:04:05Z\"")
                .contains("\"traceid\":\"" + TRACE + "\"", "\"traceparent\":\"" + TRACE + "\"");
    }

    @Test
    void text_and_binary_data_have_their_own_forms() {
        assertThat(json("hello", "text/plain", Map.of())).contains("\"data\":\"hello\"");
        assertThat(json("hello", "", Map.of())).contains("\"datacontenttype\":\"text/plain\"");
        assertThat(json("hello", "application/octet-stream", Map.of())).contains("\"data_base64\":\"aGVsbG8=\"");
        assertThat(json("{no json", "application/json; charset=utf-8", Map.of()))
                .contains("\"data\":\"{no json\"");
    }

    @Test
    void data_that_are_not_the_json_that_they_claim_to_be_are_labelled_as_text() {
        assertThat(json("1 2", "application/json", Map.of()))
                .contains("\"datacontenttype\":\"text/plain\"", "\"data\":\"1 2\"");
    }

    @ParameterizedTest
    @CsvSource({"/w==", "no base64"})
    void data_that_are_not_text_are_not_read_as_text(String base64) {
        EventEnvelope event = received("{\"data_base64\":\"" + base64 + "\"}");

        assertThatExceptionOfType(CodecException.class)
                .isThrownBy(() -> event.toEvent(String.class, JsonCodec.standard()));
    }

    @Test
    void rules_see_plain_json_as_the_event_and_as_its_data() {
        assertThat(received("{\"rush\":true}").toRoutedJson())
                .asString(StandardCharsets.UTF_8)
                .contains("\"data\":{\"rush\":true}", ",\"rush\":true");
    }

    @Test
    void metadata_override_attributes() {
        assertThat(json("1", "application/json", Map.of("cloudevent.type", "placed", "cloudevent.id", "7")))
                .contains("\"type\":\"placed\"", "\"id\":\"7\"");
    }

    @Test
    void a_cloud_event_keeps_its_attributes_except_topic_and_component() {
        String own = "{\"id\":\"1\",\"type\":\"placed\",\"topic\":\"other\",\"price\":1.10,\"data\":{\"a\":null}}";

        String event = json(own, "application/cloudevents+json", Map.of());

        assertThat(event)
                .contains("\"id\":\"1\"", "\"type\":\"placed\"", "\"price\":1.10", "\"data\":{\"a\":null}")
                .contains("\"topic\":\"orders\"", "\"source\":\"Dapr\"")
                .doesNotContain("other");
        assertThatExceptionOfType(CodecException.class)
                .isThrownBy(() -> json("[]", "application/cloudevents+json", Map.of()));
    }

    @Test
    void an_event_expires() {
        EventEnvelope event = received("{\"specversion\":\"1.0\"}");
        assertThat(event.isExpired(NOW)).isFalse();
        event.expireAt(NOW.plusSeconds(10));
        assertThat(event.isExpired(NOW.plusSeconds(9))).isFalse();
        assertThat(event.isExpired(NOW.plusSeconds(11))).isTrue();
    }

    private static EventEnvelope received(String json) {
        BrokerMessage message = new BrokerMessage("orders", json.getBytes(StandardCharsets.UTF_8), Map.of());
        return EventEnvelope.received(message, "pubsub", false);
    }

    private static String json(String data, String contentType, Map<String, String> metadata) {
        PublishRequest request = new PublishRequest(
                "pubsub",
                "orders",
                data.getBytes(StandardCharsets.UTF_8),
                contentType,
                metadata,
                MessageHeaders.empty());
        return new String(
                EventEnvelope.of(request, "shop", MessageHeaders.of("traceparent", TRACE), NOW)
                        .toJson(),
                StandardCharsets.UTF_8);
    }

    @Test
    void a_subscriber_gets_typed_data_and_all_attributes() {
        EventEnvelope event = received("""
                {"id":"1","source":"shop","type":"placed","specversion":"1.0","time":"2026-01-02T03:04:05+01:00",
                 "datacontenttype":"application/json","topic":"orders","priority":7,"data":[1,2]}
                """);

        assertThat(event.toEvent(new TypeRef<List<Integer>>() {}.type(), JsonCodec.standard()))
                .isEqualTo(new CloudEvent<>(
                        "1",
                        "shop",
                        "placed",
                        Instant.parse("2026-01-02T02:04:05Z"),
                        null,
                        List.of(1, 2),
                        Map.of("datacontenttype", "application/json", "topic", "orders", "priority", 7)));
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '`',
            delimiter = '|',
            value = {
                "\"datacontenttype\":\"text/plain\",\"data\":\"hello\"             | hello",
                "\"datacontenttype\":\"application/json\",\"data\":\"hello\"       | hello",
                "\"datacontenttype\":\"application/json\",\"data\":{\"number\":7}   | {\"number\":7}",
                "\"datacontenttype\":\"application/problem+json\",\"data\":\"[1]\" | [1]",
                "\"datacontenttype\":\"application/x-protobuf\",\"data\":\"hello\" | hello",
                "\"datacontenttype\":\"text/plain;charset=latin1\",\"data\":\"é\" | é",
                "\"datacontenttype\":\"text/plain;charset=latin1\",\"data_base64\":\"6Q==\" | é",
                "\"datacontenttype\":\"application/octet-stream\",\"data_base64\":\"aGVsbG8=\" | hello"
            })
    void data_of_every_type_can_be_read_as_text(String fields, String text) {
        EventEnvelope event = received("{" + fields + "}");

        assertThat(event.toEvent(String.class, JsonCodec.standard()).data()).isEqualTo(text);
    }
}
