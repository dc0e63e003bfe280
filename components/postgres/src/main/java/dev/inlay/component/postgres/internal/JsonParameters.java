package dev.inlay.component.postgres.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.binding.BindingException;
import dev.inlay.internal.json.JsonText;
import java.math.BigDecimal;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** The metadata {@code params} of the binding, as the texts that PostgreSQL reads for any type. */
final class JsonParameters {

    /** More than a {@code bigint} has. Beyond it, a number keeps its exponent. */
    private static final int PLAIN_DIGITS = 30;

    /** PostgreSQL's limit. */
    private static final int MAX_DIMENSIONS = 6;

    private final List<byte[]> values;

    private JsonParameters(List<byte[]> values) {
        this.values = values;
    }

    /** @throws BindingException if it is no JSON array */
    static JsonParameters of(String params) {
        String json = params.strip();
        if (json.isEmpty() || json.equals("null")) {
            return new JsonParameters(List.of());
        }
        byte[] bytes = json.getBytes(UTF_8);
        if (!json.startsWith("[") || !JsonText.isDocument(bytes)) {
            throw BindingException.invalidRequest(
                    "invalid metadata property params (expected: a JSON array with a value for each of $1, $2, …)");
        }
        return new JsonParameters(JsonText.elements(bytes));
    }

    int size() {
        return values.size();
    }

    long bytes() {
        return values.stream().mapToLong(value -> value.length).sum();
    }

    /** Whether the text of a value depends on its type: a JSON array may be meant for an array or for {@code json}. */
    boolean needTypes() {
        return values.stream().anyMatch(value -> value[0] == '[');
    }

    /** Null for NULL. */
    @Nullable String text(int index, boolean isArrayType) {
        byte[] value = values.get(index);
        return isArrayType && value[0] == '[' ? array(value, 1) : scalar(value);
    }

    private static @Nullable String scalar(byte[] value) {
        return switch (value[0]) {
            case 'n' -> null;
            case '"' -> JsonText.text(value);
            case '[', '{', 't', 'f' -> new String(value, UTF_8);
            default -> number(new String(value, UTF_8));
        };
    }

    /** An integer column refuses {@code 1.0} and {@code 1e3}. */
    private static String number(String json) {
        if (json.length() > PLAIN_DIGITS || json.matches(".*[eE][+-]?\\d{3,}")) {
            return json;
        }
        BigDecimal number = new BigDecimal(json).stripTrailingZeros();
        return number.scale() <= 0 ? number.toPlainString() : json;
    }

    private static String array(byte[] value, int dimension) {
        StringJoiner literal = new StringJoiner(",", "{", "}");
        for (byte[] element : JsonText.elements(value)) {
            if (element[0] == '[' && dimension < MAX_DIMENSIONS) {
                literal.add(array(element, dimension + 1));
            } else {
                String text = scalar(element);
                literal.add(
                        text == null ? "NULL" : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"');
            }
        }
        return literal.toString();
    }
}
