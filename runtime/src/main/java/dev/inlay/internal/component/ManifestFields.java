package dev.inlay.internal.component;

import dev.inlay.component.Fault;
import dev.inlay.component.ResourceSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads a part of a manifest field by field. A field of the wrong type adds a fault and is treated as absent, so all
 * faults are found at once. Text fields accept numbers and booleans, as in Dapr.
 *
 * <p>Not thread-safe.
 */
public final class ManifestFields {

    private final ResourceSource source;
    private final String path;
    private final Map<String, Object> values;
    private final List<Fault> faults;

    private ManifestFields(ResourceSource source, String path, Map<String, Object> values, List<Fault> faults) {
        this.source = source;
        this.path = path;
        this.values = values;
        this.faults = faults;
    }

    /** The whole document. */
    public static ManifestFields of(ResourceSource source, Map<String, Object> body, List<Fault> faults) {
        return new ManifestFields(source, "", body, faults);
    }

    /** All fields with their raw values. */
    public Map<String, Object> values() {
        return values;
    }

    /** Whether a field is present. */
    public boolean has(String name) {
        return values.containsKey(spelled(name));
    }

    /**
     * The name of a field as this manifest spells it. As in Dapr, case is ignored: {@code baseURL} is {@code baseUrl}.
     */
    private String spelled(String name) {
        if (values.containsKey(name)) {
            return name;
        }
        for (String present : values.keySet()) {
            if (present.equalsIgnoreCase(name)) {
                return present;
            }
        }
        return name;
    }

    /** The raw value of a field; null if it is absent. */
    public @Nullable Object raw(String name) {
        return values.get(spelled(name));
    }

    /** The text of a field; empty if it is absent. */
    public String text(String name) {
        Object value = values.get(spelled(name));
        if (value instanceof Map || value instanceof List) {
            fault(name, "is " + kindOf(value) + " (expected: text)");
            return "";
        }
        return ScalarText.of(value);
    }

    /** The text of a required field. */
    public String requiredText(String name, String example) {
        String value = text(name);
        if (value.isBlank() && isScalar(name)) {
            fault(name, (has(name) ? "is empty" : "is missing") + " (expected: text, as " + example + ")");
        }
        return value;
    }

    private boolean isScalar(String name) {
        return !(values.get(spelled(name)) instanceof Map) && !(values.get(spelled(name)) instanceof List);
    }

    /**
     * Parses the text of a field; null if the field is absent or invalid.
     *
     * @param parser throws an {@link IllegalArgumentException} with the fault if the text is invalid
     */
    public <V> @Nullable V parsed(String name, Function<String, V> parser) {
        String text = text(name).strip();
        if (text.isEmpty()) {
            return null;
        }
        try {
            return parser.apply(text);
        } catch (IllegalArgumentException e) {
            fault(name, String.valueOf(e.getMessage()));
            return null;
        }
    }

    /** Parses the text of a field, with a default if it is absent or invalid. */
    public <V> V parsed(String name, Function<String, V> parser, V defaultValue) {
        V value = parsed(name, parser);
        return value == null ? defaultValue : value;
    }

    /** The integer in a field, or the default if it is absent. */
    public int integer(String name, int defaultValue) {
        return parsed(
                name,
                text -> {
                    if (!text.matches("[-+]?\\d{1,9}")) {
                        throw new IllegalArgumentException("'" + text + "' is not a whole number");
                    }
                    return Integer.parseInt(text);
                },
                defaultValue);
    }

    /** Whether a field is true; false if it is absent. */
    public boolean flag(String name) {
        Object value = values.get(spelled(name));
        if (value == null || value instanceof Boolean) {
            return Boolean.TRUE.equals(value);
        }
        fault(name, "is " + kindOf(value) + " (expected: true or false, without quotes)");
        return false;
    }

    /** The map in a field; empty if it is absent. */
    public ManifestFields child(String name) {
        Object value = values.get(spelled(name));
        if (value != null && !(value instanceof Map)) {
            fault(name, "is " + kindOf(value) + " (expected: a map)");
        }
        return new ManifestFields(source, place(name), asMap(value), faults);
    }

    /** The maps in a field whose keys can be chosen freely, by key and in their order. */
    public Map<String, ManifestFields> children(String name) {
        ManifestFields parent = child(name);
        Map<String, ManifestFields> children = new LinkedHashMap<>();
        parent.values.keySet().forEach(key -> children.put(key, parent.child(key)));
        return children;
    }

    /** The texts in a list; empty if it is absent. */
    public List<String> texts(String name) {
        List<String> texts = new ArrayList<>();
        List<?> items = list(name, "a list of texts");
        for (int i = 0; i < items.size(); i++) {
            Object item = items.get(i);
            if (item instanceof Map || item instanceof List) {
                fault(name + "[" + i + "]", "is " + kindOf(item) + " (expected: text)");
            } else {
                texts.add(ScalarText.of(item));
            }
        }
        return texts;
    }

    /** The maps in a list; empty if it is absent. Faults refer to an item by its {@code name}, if it has one. */
    public List<ManifestFields> items(String name) {
        List<ManifestFields> maps = new ArrayList<>();
        List<?> items = list(name, "a list of maps");
        for (int i = 0; i < items.size(); i++) {
            Map<String, Object> item = asMap(items.get(i));
            if (items.get(i) instanceof Map) {
                String label = item.get("name") instanceof String text && !text.isEmpty() ? text : String.valueOf(i);
                maps.add(new ManifestFields(source, place(name + "[" + label + "]"), item, faults));
            } else {
                fault(name + "[" + i + "]", "is " + kindOf(items.get(i)) + " (expected: a map)");
            }
        }
        return maps;
    }

    private List<?> list(String name, String expected) {
        Object value = values.get(spelled(name));
        if (value == null) {
            return List.of();
        } else if (value instanceof List<?> list) {
            return list;
        }
        fault(name, "is " + kindOf(value) + " (expected: " + expected + ")");
        return List.of();
    }

    /** Adds a fault for a field. */
    public void fault(String name, String problem) {
        faults.add(new Fault(source, place(name), problem));
    }

    private String place(String name) {
        return path.isEmpty() || name.isEmpty() ? path + name : path + "." + name;
    }

    @SuppressWarnings("unchecked") // ManifestBody guarantees text keys and no null values
    private static Map<String, Object> asMap(@Nullable Object value) {
        return value instanceof Map ? (Map<String, Object>) value : Map.of();
    }

    /** The type of a value, for messages. */
    static String kindOf(@Nullable Object value) {
        if (value == null) {
            return "empty";
        } else if (value instanceof Map) {
            return "a map";
        } else if (value instanceof List) {
            return "a list";
        } else if (value instanceof Boolean) {
            return "a boolean";
        }
        return value instanceof Number ? "a number" : "text";
    }
}
