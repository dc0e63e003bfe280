package dev.inlay.spring.internal.report;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A JSON object without nulls and long texts. */
public final class ReportFields {

    public static final int MAX_ITEMS = 100;
    private static final int MAX_TEXT = 256;

    private final Map<String, Object> values = new LinkedHashMap<>();

    /** The number of all elements, and the first ones. */
    public static <T> ReportFields section(Collection<T> all, Function<T, ReportFields> item) {
        return new ReportFields()
                .with("total", all.size())
                .with(
                        "items",
                        all.stream()
                                .limit(MAX_ITEMS)
                                .map(item)
                                .map(fields -> fields.values)
                                .toList());
    }

    public ReportFields with(String name, @Nullable Object value) {
        if (value instanceof String text && text.codePointCount(0, text.length()) > MAX_TEXT) {
            values.put(name, text.substring(0, text.offsetByCodePoints(0, MAX_TEXT)) + "…");
        } else if (value != null) {
            values.put(name, value instanceof ReportFields nested ? nested.values : value);
        }
        return this;
    }

    public Map<String, Object> values() {
        return values;
    }
}
