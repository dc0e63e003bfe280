package dev.inlay.component.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.pubsub.BrokerMessage;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordFormatTests {

    private static final RecordFormat FORMAT = new RecordFormat(false, null);

    @Test
    void metadata_are_headers_and_the_key_selects_the_partition() {
        ProducerRecord<byte[], byte[]> record =
                FORMAT.write(message("{}", Map.of("partitionKey", "customer-7", "tenant", "north")), 8);

        assertThat(record.key()).asString(StandardCharsets.UTF_8).isEqualTo("customer-7");
        assertThat(record.partition()).isEqualTo(RecordFormat.partition(bytes("customer-7"), 8));
        assertThat(text(record.headers(), "tenant")).isEqualTo("north");
        assertThat(text(record.headers(), "partitionKey")).isEqualTo("customer-7");
    }

    @Test
    void keys_are_hashed_as_dapr_hashes_them() {
        // FNV-1a of "a" is e40c292c, of "foobar" bf9cf968: negative numbers in Go's int32.
        assertThat(RecordFormat.partition(bytes("a"), 1_000)).isEqualTo(76);
        assertThat(RecordFormat.partition(bytes("foobar"), 1_000)).isEqualTo(576);
    }

    @Test
    void a_message_can_name_its_partition() {
        assertThat(FORMAT.write(message("{}", Map.of("partitionNumber", "2")), 3)
                        .partition())
                .isEqualTo(2);
        assertThatThrownBy(() -> FORMAT.write(message("{}", Map.of("partitionNumber", "3")), 3))
                .hasMessage("partitionNumber is '3' (expected: a number from 0 to 2)");
    }

    @Test
    void null_deletes_a_key_from_a_compacted_topic() {
        assertThat(FORMAT.write(message("null", Map.of()), 1).value()).isNull();
        assertThat(FORMAT.read(received(null, new RecordHeaders())).data())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("null");
    }

    @Test
    void avro_is_rejected_with_the_reason() {
        assertThatThrownBy(() -> FORMAT.write(message("{}", Map.of("valueSchemaType", "Avro")), 1))
                .hasMessageContaining("schema registries are not supported");
    }

    @Test
    void a_subscriber_gets_the_headers_and_the_place_of_the_message() {
        RecordHeaders headers = new RecordHeaders();
        headers.add("tenant", bytes("north & south*~")).add("partitionNumber", bytes("7"));

        assertThat(FORMAT.read(received(bytes("{}"), headers)).metadata())
                .isEqualTo(Map.of(
                        "__key", "customer 7",
                        "__topic", "orders",
                        "__partition", "3",
                        "__offset", "42",
                        "__timestamp", "1700000000000",
                        "tenant", "north & south*~"));
        assertThat(new RecordFormat(true, Pattern.compile("^part"))
                        .read(received(bytes("{}"), headers))
                        .metadata())
                .containsEntry("__key", "customer+7")
                .containsEntry("tenant", "north+%26+south%2A~");
    }

    @Test
    void a_message_that_is_published_again_has_the_bytes_of_its_headers_and_of_its_key() {
        RecordHeaders headers = new RecordHeaders();
        headers.add("a,b", new byte[] {8, (byte) 0x96, '+'}).add("text", bytes("50% + 日本"));

        for (RecordFormat format : List.of(FORMAT, new RecordFormat(true, null))) {
            BrokerMessage message = format.read(received(bytes("{}"), headers));
            ProducerRecord<byte[], byte[]> again = format.write(message, 1);

            assertThat(message.metadata()).containsEntry("a,b", "%08%96%2B");
            assertThat(again.key()).isEqualTo(bytes("customer 7"));
            assertThat(again.headers()).containsAll(headers);
            assertThat(again.headers().lastHeader("__escaped")).isNull();
        }
    }

    @Test
    void a_binary_mode_event_keeps_its_attributes_and_its_data() {
        Map<String, String> attributes =
                Map.of("ce_specversion", "1.0", "ce_source", "/a b", "content-type", "text/plain");
        ProducerRecord<byte[], byte[]> record = FORMAT.write(message("null", attributes), 1);
        BrokerMessage tombstone = new RecordFormat(true, null).read(received(null, record.headers()));

        assertThat(record.value()).isEqualTo(bytes("null"));
        assertThat(tombstone.metadata()).containsAllEntriesOf(attributes);
        assertThat(tombstone.data()).isEmpty();
    }

    @Test
    void excluded_names_are_neither_sent_nor_received() {
        RecordFormat format = new RecordFormat(false, Pattern.compile("^tenant$"));

        assertThat(format.write(message("{}", Map.of("tenant", "north")), 1).headers())
                .isEmpty();
        RecordHeaders headers = new RecordHeaders();
        headers.add("tenant", bytes("north"));
        assertThat(format.read(received(bytes("{}"), headers)).metadata()).doesNotContainKey("tenant");
    }

    private static BrokerMessage message(String data, Map<String, String> metadata) {
        return new BrokerMessage("orders", bytes(data), metadata);
    }

    private static ConsumerRecord<byte[], byte[]> received(byte @Nullable [] value, Headers headers) {
        return new ConsumerRecord<>(
                "orders",
                3,
                42,
                1_700_000_000_000L,
                TimestampType.CREATE_TIME,
                10,
                2,
                bytes("customer 7"),
                value,
                headers,
                Optional.empty());
    }

    private static String text(Headers headers, String name) {
        return new String(headers.lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
