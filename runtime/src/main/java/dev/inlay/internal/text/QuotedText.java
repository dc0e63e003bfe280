package dev.inlay.internal.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** The data of a binding's request, which is a JSON string if text comes from the HTTP API, and the text itself from elsewhere. */
public final class QuotedText {

    /** The size of a request is limited before it gets here. */
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private QuotedText() {}

    /** The text in UTF-8 if the data are exactly one JSON string; otherwise the data. */
    public static byte[] unquote(byte[] data) {
        if (data.length < 2 || data[0] != '"' || data[data.length - 1] != '"') {
            return data;
        }
        try (JsonParser parser = JSON.createParser(data)) {
            String text = parser.nextToken() == JsonToken.VALUE_STRING ? parser.getText() : null;
            return text != null && parser.nextToken() == null ? text.getBytes(StandardCharsets.UTF_8) : data;
        } catch (IOException e) {
            return data;
        }
    }
}
