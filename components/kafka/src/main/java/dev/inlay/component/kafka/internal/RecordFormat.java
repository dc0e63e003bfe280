package dev.inlay.component.kafka.internal;

import dev.inlay.internal.event.BinaryMode;
import dev.inlay.internal.support.ContentType;
import dev.inlay.pubsub.BrokerMessage;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Messages as Dapr writes and reads them: the metadata are the headers, and the key selects the partition. Immutable. */
final class RecordFormat {

    private static final String PARTITION = "partitionNumber";
    private static final String SCHEMA = "valueSchemaType";

    private static final String RECEIVED_KEY = "__key";

    /**
     * Names the values that were escaped when they were received, as those that are no UTF-8 text. A dead letter is published with
     * this metadata, and gets the original bytes back.
     */
    private static final String ESCAPED = "__escaped";

    /** A record with this header is a CloudEvent in binary mode. */
    private static final String SPEC_VERSION = "ce_specversion";

    /** Dapr's form of a record without value, which deletes the key from a compacted topic. */
    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    /** What decoding makes of bytes that are no UTF-8. */
    private static final int REPLACEMENT = 0xfffd;

    private static final int FNV_OFFSET = 0x811c9dc5;
    private static final int FNV_PRIME = 0x01000193;

    private final boolean escapesValues;
    private final @Nullable Pattern excluded;

    /**
     * @param escapesValues whether received values are escaped as in URLs
     * @param excluded names that are neither sent nor received; null for none
     */
    RecordFormat(boolean escapesValues, @Nullable Pattern excluded) {
        this.escapesValues = escapesValues;
        this.excluded = excluded;
    }

    /** @throws IllegalArgumentException if the metadata ask for something that is not possible */
    ProducerRecord<byte[], byte[]> write(BrokerMessage message, int partitions) {
        checkSchema(message.metadata());
        Map<String, String> metadata = message.metadata();
        Set<String> escaped = escapedNames(metadata);
        List<Header> headers = new ArrayList<>(metadata.size());
        metadata.forEach((name, value) -> {
            if (isIncluded(name) && !name.equals(ESCAPED)) {
                headers.add(new RecordHeader(name, bytes(value, escaped.contains(name))));
            }
        });
        String text = message.key();
        String keyName = metadata.containsKey(BrokerMessage.KEY) ? BrokerMessage.KEY : RECEIVED_KEY;
        byte[] key = text == null ? null : bytes(text, escaped.contains(keyName));
        byte[] value = Arrays.equals(message.data(), NULL) && !hasOtherDataThanJson(metadata) ? null : message.data();
        Integer partition = partition(message.metadata().get(PARTITION), key, partitions);
        return new ProducerRecord<>(message.topic(), partition, key, value, headers);
    }

    /** Null lets the client choose: it fills one batch after the other. */
    private static @Nullable Integer partition(@Nullable String number, byte @Nullable [] key, int partitions) {
        if (number != null) {
            return partition(number, partitions);
        }
        return key == null ? null : Integer.valueOf(partition(key, partitions));
    }

    /** Rejects Avro: its schemas are in a registry. */
    static void checkSchema(Map<String, String> metadata) {
        String schema = metadata.getOrDefault(SCHEMA, "none");
        if (!schema.isEmpty() && !schema.equalsIgnoreCase("none")) {
            throw new IllegalArgumentException(SCHEMA + " is '" + schema
                    + "', but schema registries are not supported (expected: none; the data are sent as they are)");
        }
    }

    private static int partition(String number, int partitions) {
        if (number.matches("\\d{1,9}") && Integer.parseInt(number) < partitions) {
            return Integer.parseInt(number);
        }
        throw new IllegalArgumentException(
                PARTITION + " is '" + number + "' (expected: a number from 0 to " + (partitions - 1) + ")");
    }

    /** The partition that Dapr's client selects (FNV-1a), so that the order by key holds for publishers of both kinds. */
    static int partition(byte[] key, int partitions) {
        int hash = FNV_OFFSET;
        for (byte each : key) {
            hash = (hash ^ (each & 0xff)) * FNV_PRIME;
        }
        return Math.abs(hash % partitions);
    }

    BrokerMessage read(ConsumerRecord<byte[], byte[]> record) {
        Map<String, String> metadata = new HashMap<>();
        Set<String> escaped = new TreeSet<>();
        if (record.key() != null) {
            put(RECEIVED_KEY, record.key(), escapesValues, metadata, escaped);
        }
        metadata.put("__offset", Long.toString(record.offset()));
        metadata.put("__topic", record.topic());
        metadata.put("__timestamp", Long.toString(record.timestamp()));
        metadata.put("__partition", Integer.toString(record.partition()));
        // The runtime makes the event from these headers, so they are not escaped for the subscriber.
        boolean hasAttributes = escapesValues && record.headers().lastHeader(SPEC_VERSION) != null;
        for (Header header : record.headers()) {
            String name = header.key();
            // A dead letter is published with the metadata of its message, and its topic may have fewer partitions.
            if (isIncluded(name) && !name.equals(PARTITION) && !name.equals(ESCAPED)) {
                boolean isAttribute =
                        hasAttributes && (BinaryMode.attribute(name) != null || name.equalsIgnoreCase("content-type"));
                byte[] value = header.value() == null ? new byte[0] : header.value();
                put(name, value, escapesValues && !isAttribute, metadata, escaped);
            }
        }
        if (!escaped.isEmpty()) {
            metadata.put(
                    ESCAPED,
                    escaped.stream().map(name -> escape(bytes(name, false))).collect(Collectors.joining(",")));
        }
        byte[] data = record.value() != null ? record.value() : hasOtherDataThanJson(metadata) ? new byte[0] : NULL;
        return new BrokerMessage(record.topic(), data, metadata);
    }

    /** The bytes of the key, the value and the headers. */
    static long size(ConsumerRecord<byte[], byte[]> record) {
        long size = length(record.key()) + length(record.value());
        for (Header header : record.headers()) {
            size += header.key().length() + length(header.value());
        }
        return size;
    }

    private static long length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    /** Whether it is a CloudEvent in binary mode for which {@code null} would be four bytes of data. */
    private static boolean hasOtherDataThanJson(Map<String, String> metadata) {
        if (!metadata.containsKey(SPEC_VERSION)) {
            return false;
        }
        String type = BinaryMode.contentType(metadata);
        return !type.isEmpty() && !ContentType.of(type).isJson();
    }

    private boolean isIncluded(String name) {
        return excluded == null || !excluded.matcher(name).find();
    }

    private static void put(
            String name, byte[] bytes, boolean escapes, Map<String, String> metadata, Set<String> escaped) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        boolean isBinary = text.indexOf(REPLACEMENT) >= 0 && !Arrays.equals(bytes(text, false), bytes);
        String value = escapes || isBinary ? escape(bytes) : text;
        metadata.put(name, value);
        if (value.equals(text)) {
            escaped.remove(name);
        } else {
            escaped.add(name);
        }
    }

    private static Set<String> escapedNames(Map<String, String> metadata) {
        String names = metadata.get(ESCAPED);
        return names == null
                ? Set.of()
                : Arrays.stream(names.split(",", -1))
                        .map(name -> new String(bytes(name, true), StandardCharsets.UTF_8))
                        .collect(Collectors.toSet());
    }

    /** As in the query of a URL, byte by byte. */
    private static String escape(byte[] bytes) {
        // Go escapes other characters than Java.
        return URLEncoder.encode(new String(bytes, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1)
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    private static byte[] bytes(String text, boolean isEscaped) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return isEscaped
                ? URLDecoder.decode(new String(bytes, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1)
                        .getBytes(StandardCharsets.ISO_8859_1)
                : bytes;
    }
}
