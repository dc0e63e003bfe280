package dev.inlay.internal.contract;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.NeutralJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads JSON as maps, lists, texts, booleans and exact numbers. It needs no mapper, which would take long to start. */
final class StoredJson {

    /** The limits are left to the mapper, whose own may be higher than Jackson's defaults. */
    private static final JsonFactory FACTORY = new JsonFactoryBuilder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .build())
            .enable(StreamReadFeature.USE_FAST_BIG_NUMBER_PARSER)
            .build();

    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,99})(\\.\\d{1,100})?([eE][+-]?\\d{1,3})?");

    private StoredJson() {}

    /**
     * Leaves out the mark of {@link NeutralJson}, within which a value has the shape of its type.
     *
     * @throws CodecException if it is not JSON
     */
    static @Nullable Object parse(byte[] json) {
        byte[] marked = NeutralJson.valueOf(json);
        try (JsonParser parser = FACTORY.createParser(marked == null ? json : marked)) {
            return value(parser, parser.nextToken());
        } catch (IOException | NumberFormatException e) {
            throw new CodecException("the value is not JSON", e);
        }
    }

    /** False also if it is not JSON. */
    static boolean isCoveredBy(ReaderShape known, byte[] json) {
        try (JsonParser parser = FACTORY.createParser(json)) {
            parser.nextToken();
            return known.covers(parser);
        } catch (IOException notJson) {
            return false;
        }
    }

    private static @Nullable Object value(JsonParser parser, @Nullable JsonToken token) throws IOException {
        if (token == JsonToken.START_OBJECT) {
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
                fields.put(name, value(parser, parser.nextToken()));
            }
            return fields;
        } else if (token == JsonToken.START_ARRAY) {
            List<@Nullable Object> elements = new ArrayList<>();
            for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                elements.add(value(parser, next));
            }
            return elements;
        } else if (token == null || token == JsonToken.VALUE_NULL) {
            return null;
        } else if (token.isNumeric()) {
            return parser.getDecimalValue();
        }
        return token.isBoolean() ? (Object) parser.getBooleanValue() : parser.getText();
    }

    static boolean isScalar(@Nullable Object value) {
        return !(value instanceof Map || value instanceof List);
    }

    /** The scalars within the values, without nulls, in an order of their own. A number equals its text. */
    static List<String> scalars(Collection<? extends @Nullable Object> values) {
        List<String> found = new ArrayList<>();
        values.forEach(value -> addScalars(value, found));
        found.sort(null);
        return found;
    }

    private static void addScalars(@Nullable Object value, List<String> found) {
        if (value instanceof Map<?, ?> fields) {
            fields.values().forEach(each -> addScalars(each, found));
        } else if (value instanceof List<?> elements) {
            elements.forEach(each -> addScalars(each, found));
        } else if (value != null) {
            String text = value.toString();
            found.add(
                    NUMBER.matcher(text).matches()
                            ? new BigDecimal(text).stripTrailingZeros().toString()
                            : text);
        }
    }
}
