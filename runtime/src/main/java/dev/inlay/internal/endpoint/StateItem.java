package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An item of a request to write state: {@code {key, value, etag, metadata, options}}. As in Dapr, field names are
 * case-insensitive and unknown fields are ignored. The value is copied without parsing it, so that numbers keep their
 * digits.
 *
 * <p>Mutable while it is parsed. Not thread-safe.
 */
public final class StateItem {

    private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);

    private String key = "";
    private byte[] value = NULL;
    private @Nullable String etag;
    private String concurrency = "";
    private String consistency = "";
    private Map<String, String> metadata = Map.of();

    /** Reads the object at the parser's position; {@code null} is an empty item. */
    static StateItem read(byte[] body, JsonParser json) throws IOException {
        StateItem item = new StateItem();
        if (RequestBodies.enter(json, "an item", JsonToken.START_OBJECT)) {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String field = json.currentName();
                json.nextToken();
                item.readField(field, body, json);
            }
        }
        return item;
    }

    private void readField(String field, byte[] body, JsonParser json) throws IOException {
        switch (field.toLowerCase(Locale.ROOT)) {
            case "key" -> key = orEmpty(RequestBodies.string(json, "key"));
            case "value" -> value = readValue(body, json);
            case "etag" -> etag = RequestBodies.string(json, "etag");
            case "metadata" -> metadata = RequestBodies.strings(json, "metadata");
            case "options" -> readOptions(json);
            default -> json.skipChildren();
        }
    }

    private void readOptions(JsonParser json) throws IOException {
        if (!RequestBodies.enter(json, "options", JsonToken.START_OBJECT)) {
            return;
        }
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName().toLowerCase(Locale.ROOT);
            json.nextToken();
            switch (field) {
                case "concurrency" -> concurrency = orEmpty(RequestBodies.string(json, "options.concurrency"));
                case "consistency" -> consistency = orEmpty(RequestBodies.string(json, "options.consistency"));
                default -> json.skipChildren();
            }
        }
    }

    /** Copies the value at the parser's position. */
    public static byte[] readValue(byte[] body, JsonParser json) throws IOException {
        int start = (int) json.currentTokenLocation().getByteOffset();
        if (json.currentToken() == JsonToken.VALUE_STRING) {
            return JsonText.quoted(body, start);
        }
        json.skipChildren();
        json.finishToken();
        return JsonText.compact(body, start, (int) json.currentLocation().getByteOffset());
    }

    private static String orEmpty(@Nullable String text) {
        return text == null ? "" : text;
    }

    String key() {
        return key;
    }

    /**
     * The item as a write request.
     *
     * @param overriding metadata of the whole request, which overrides that of the item
     * @param text creates the message of an error from its reason
     * @param failed the error code for unknown options
     */
    StoreSet asSet(Map<String, String> overriding, UnaryOperator<String> text, ErrorCode failed) {
        WriteConditions conditions = WriteConditions.of(concurrency, consistency, text, failed);
        return new StoreSet(
                key,
                StateValue.json(value),
                etagOrNone(),
                conditions.concurrency(),
                conditions.consistency(),
                null,
                merged(overriding));
    }

    /** The item as a delete request; see {@link #asSet}. */
    StoreDelete asDelete(Map<String, String> overriding, UnaryOperator<String> text, ErrorCode failed) {
        WriteConditions conditions = WriteConditions.of(concurrency, consistency, text, failed);
        return new StoreDelete(
                key, etagOrNone(), conditions.concurrency(), conditions.consistency(), merged(overriding));
    }

    private @Nullable String etagOrNone() {
        return etag == null || etag.isEmpty() ? null : etag;
    }

    private Map<String, String> merged(Map<String, String> overriding) {
        if (overriding.isEmpty()) {
            return metadata;
        }
        Map<String, String> merged = new HashMap<>(metadata);
        merged.putAll(overriding);
        return merged;
    }

    /** The concurrency and consistency of a write. */
    record WriteConditions(Concurrency concurrency, Consistency consistency) {

        /**
         * Parses Dapr's values; empty for unspecified.
         *
         * @param text creates the message of an error from its reason
         * @throws InlayException with this code for unknown values
         */
        static WriteConditions of(
                String concurrency, String consistency, UnaryOperator<String> text, ErrorCode failed) {
            return new WriteConditions(
                    switch (concurrency) {
                        case "" -> Concurrency.UNSPECIFIED;
                        case "first-write" -> Concurrency.FIRST_WRITE;
                        case "last-write" -> Concurrency.LAST_WRITE;
                        default -> throw unknown("concurrency", concurrency, text, failed);
                    },
                    switch (consistency) {
                        case "" -> Consistency.UNSPECIFIED;
                        case "eventual" -> Consistency.EVENTUAL;
                        case "strong" -> Consistency.STRONG;
                        default -> throw unknown("consistency", consistency, text, failed);
                    });
        }

        private static InlayException unknown(String model, String word, UnaryOperator<String> text, ErrorCode failed) {
            return new InlayException(failed, text.apply("unrecognized " + model + " model '" + word + "'"));
        }
    }
}
