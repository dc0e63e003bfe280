package dev.inlay.component.snssqs.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.pubsub.BrokerMessage;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.sns.model.MessageAttributeValue;
import software.amazon.awssdk.services.sns.model.PublishRequest;

/**
 * A message of SNS. Its text is the data, as in Dapr. Two attributes, which Dapr ignores, carry the metadata and say that the data had to
 * be encoded.
 *
 * @param topicName the name of the topic in SNS
 */
record Notification(String topicName, byte[] data, Map<String, String> metadata) {

    private static final String METADATA = "inlay-metadata";
    private static final String ENCODING = "inlay-encoding";
    private static final String BASE64 = "base64";

    /** SNS refuses an empty text. */
    private static final String EMPTY = "empty";

    /** What a topic can be set to accept. Only SNS knows the limit of a topic. */
    private static final int MAX_BYTES = 1 << 20;

    static final String SIZE_CURE =
            "(expected: at most 262144 bytes with the metadata, or the MaximumMessageSize of the topic;"
                    + " cure: keep the data in S3, and publish its key)";

    static PublishRequest.Builder request(BrokerMessage message) {
        byte[] data = message.data();
        if (data.length > MAX_BYTES) {
            throw new IllegalArgumentException("the message has " + data.length + " bytes " + SIZE_CURE);
        }
        Map<String, MessageAttributeValue> attributes = new HashMap<>();
        String text = new String(data, UTF_8);
        if (data.length == 0) {
            text = "-";
            attributes.put(ENCODING, attribute(EMPTY));
        } else if (text.isBlank()
                || !text.chars().allMatch(Notification::isLegal)
                || !Arrays.equals(text.getBytes(UTF_8), data)) {
            text = Base64.getEncoder().encodeToString(data);
            attributes.put(ENCODING, attribute(BASE64));
        }
        if (!message.metadata().isEmpty()) {
            attributes.put(
                    METADATA,
                    attribute(new TreeMap<>(message.metadata())
                            .entrySet().stream()
                                    .map(entry -> URLEncoder.encode(entry.getKey(), UTF_8) + "="
                                            + URLEncoder.encode(entry.getValue(), UTF_8))
                                    .collect(Collectors.joining("&"))));
        }
        return PublishRequest.builder().message(text).messageAttributes(attributes.isEmpty() ? null : attributes);
    }

    /** SQS takes the characters of XML 1.0. */
    private static boolean isLegal(int character) {
        return (character >= ' ' && character < 0xFFFE) || character == '\t' || character == '\n' || character == '\r';
    }

    private static MessageAttributeValue attribute(String value) {
        return MessageAttributeValue.builder()
                .dataType("String")
                .stringValue(value)
                .build();
    }

    /** Reads the JSON that SNS puts into a queue; null if the body is something else. */
    static @Nullable Notification read(String body) {
        try {
            Map<String, byte[]> fields = JsonText.fields(body.getBytes(UTF_8));
            String arn = text(fields.get("TopicArn"));
            String text = text(fields.get("Message"));
            if (arn == null || text == null) {
                return null;
            }
            byte[] json = fields.get("MessageAttributes");
            Map<String, byte[]> attributes = json == null || json[0] != '{' ? Map.of() : JsonText.fields(json);
            byte[] data = switch (valueOf(attributes.get(ENCODING))) {
                case BASE64 -> Base64.getDecoder().decode(text);
                case EMPTY -> new byte[0];
                default -> text.getBytes(UTF_8);
            };
            Map<String, String> metadata = new HashMap<>();
            for (String pair : valueOf(attributes.get(METADATA)).split("&", -1)) {
                int equals = pair.indexOf('=');
                if (equals > 0) {
                    metadata.put(
                            URLDecoder.decode(pair.substring(0, equals), UTF_8),
                            URLDecoder.decode(pair.substring(equals + 1), UTF_8));
                }
            }
            return new Notification(arn.substring(arn.lastIndexOf(':') + 1), data, metadata);
        } catch (CodecException | IllegalArgumentException e) {
            return null;
        }
    }

    private static String valueOf(byte @Nullable [] attribute) {
        return attribute == null
                ? ""
                : Objects.toString(text(JsonText.fields(attribute).get("Value")), "");
    }

    private static @Nullable String text(byte @Nullable [] json) {
        return json == null || json[0] != '"' ? null : JsonText.text(json);
    }
}
