package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.codec.CodecException;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.event.Base64Data;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.pubsub.PubsubErrors;
import dev.inlay.internal.support.ContentType;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.PublishRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Reads the bodies of publish/subscribe requests. */
final class PublishRequests {

    private PublishRequests() {}

    /**
     * Parses the events of a bulk request: <code>[{entryId, event, contentType, metadata}]</code>.
     *
     * @param common pubsub, topic, metadata and trace of all events. The metadata of an event overrides it
     * @return the events by their ids
     */
    static Map<String, PublishRequest> events(byte[] body, PublishRequest common) {
        Map<String, PublishRequest> events = new LinkedHashMap<>();
        try (JsonParser json = Json.parser(body)) {
            json.nextToken();
            if (RequestBodies.enter(json, "the body", JsonToken.START_ARRAY)) {
                while (json.nextToken() != JsonToken.END_ARRAY) {
                    BulkLimits.checkItems(events.size() + 1, common.metadata());
                    addEvent(json, body, common, events);
                }
            }
            return events;
        } catch (IOException e) {
            String reason = e instanceof JsonProcessingException json ? json.getOriginalMessage() : ErrorMessages.of(e);
            throw new InlayException(
                    PubsubError.EVENTS, PubsubError.EVENTS.text(common.topic(), common.pubsub(), reason), e);
        }
    }

    private static void addEvent(
            JsonParser json, byte[] body, PublishRequest common, Map<String, PublishRequest> events)
            throws IOException {
        Map<String, String> metadata = new HashMap<>(common.metadata());
        String id = "";
        String contentType = "";
        byte[] data = new byte[0];
        if (RequestBodies.enter(json, "an event", JsonToken.START_OBJECT)) {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName().toLowerCase(Locale.ROOT);
                json.nextToken();
                switch (field) {
                    case "entryid" -> id = text(json, "entryId");
                    case "contenttype" -> contentType = text(json, "contentType");
                    case "event" -> data = value(json, body);
                    case "metadata" -> metadata.putAll(RequestBodies.strings(json, "metadata"));
                    default -> json.skipChildren();
                }
            }
        }
        PublishRequest event = new PublishRequest(
                common.pubsub(), common.topic(), eventData(data, contentType), contentType, metadata, common.trace());
        if (id.isEmpty() || events.putIfAbsent(id, event) != null) {
            throw PubsubErrors.invalidEntryId(common.pubsub(), common.topic());
        }
    }

    private static String text(JsonParser json, String field) throws IOException {
        return Objects.requireNonNullElse(RequestBodies.string(json, field), "");
    }

    private static byte[] value(JsonParser json, byte[] body) throws IOException {
        int start = (int) json.currentTokenLocation().getByteOffset();
        json.skipChildren();
        json.finishToken();
        return JsonText.compact(body, start, (int) json.currentLocation().getByteOffset());
    }

    /** The data of an event: for JSON the value as it is, otherwise the text of the string, which is base64 for binary data. */
    private static byte[] eventData(byte[] value, String contentType) throws IOException {
        ContentType type = ContentType.of(contentType);
        boolean isText = value.length > 0 && value[0] == '"' && !type.isJson();
        if (!isText && type.charset().isEmpty()) {
            return value;
        }
        try {
            String text = isText ? JsonText.text(value) : ContentType.TEXT.decode(value);
            return isText && type.isBinary() ? Base64Data.decode(text) : type.encode(text);
        } catch (IllegalArgumentException e) {
            throw new IOException("an event of type " + type.mediaType() + " is not base64: " + e.getMessage(), e);
        } catch (CodecException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
