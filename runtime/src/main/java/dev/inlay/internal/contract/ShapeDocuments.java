package dev.inlay.internal.contract;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Shapes as maps, lists and texts, for JSON and YAML. Equal shapes have the same document, whose hash is stored. */
final class ShapeDocuments {

    private static final String PARAMETERS = "parameters";
    private static final String VALUE = "value";
    private static final String ANY = "any";
    private static final String FIELDS = "fields";
    private static final String ALIASES = "aliases";
    private static final String IGNORED = "ignored";
    private static final String REQUIRED = "required";
    private static final String TRAITS = "traits";
    private static final String REJECTS_UNKNOWN = "rejects-unknown";
    private static final String CONVERTS = "converts";
    private static final String ENUM = "enum";
    private static final String LIST = "list";
    private static final String MAP = "map";
    private static final String KEYS = "keys";
    private static final String SUBTYPES = "subtypes";
    private static final String PROPERTY = "property";

    private ShapeDocuments() {}

    /** The shapes of an entry. */
    static Map<String, Object> write(Shape.Fields parameters, @Nullable Shape value) {
        Map<String, Object> document =
                parameters.equals(Shape.Fields.NONE) ? new LinkedHashMap<>() : writeFields(parameters, PARAMETERS);
        if (value != null) {
            document.put(VALUE, write(value));
        }
        return document;
    }

    static Shape.Fields parametersOf(Map<?, ?> entry) {
        return readFields(entry, PARAMETERS);
    }

    static @Nullable Shape valueOf(Map<?, ?> entry) {
        return entry.containsKey(VALUE) ? read(entry.get(VALUE)) : null;
    }

    private static Object write(Shape shape) {
        Map<String, Object> document = new LinkedHashMap<>();
        return switch (shape) {
            case Shape.Any _ -> ANY;
            case Shape.Scalar scalar -> scalar.type();
            case Shape.Fields fields -> writeFields(fields, FIELDS);
            case Shape.Constants constants -> {
                document.put(ENUM, List.copyOf(new TreeSet<>(constants.aliases().keySet())));
                putAliases(document, constants.aliases());
                yield document;
            }
            case Shape.ListOf list -> Map.of(LIST, write(list.element()));
            case Shape.MapOf map -> {
                document.put(KEYS, write(map.key()));
                document.put(MAP, write(map.value()));
                yield document;
            }
            case Shape.Choice choice -> {
                Map<String, Object> subtypes = new TreeMap<>();
                choice.subtypes().forEach((name, subtype) -> subtypes.put(name, write(subtype)));
                document.put(PROPERTY, choice.property());
                document.put(SUBTYPES, subtypes);
                yield document;
            }
        };
    }

    private static Map<String, Object> writeFields(Shape.Fields shape, String key) {
        Map<String, Object> fields = new LinkedHashMap<>();
        Map<String, List<String>> aliases = new TreeMap<>();
        List<String> required = new ArrayList<>();
        for (Shape.Field field : shape.fields()) {
            fields.put(field.name(), write(field.shape()));
            aliases.put(field.name(), field.aliases());
            if (field.isRequired()) {
                required.add(field.name());
            }
        }
        List<String> traits = new ArrayList<>();
        if (shape.converts()) {
            traits.add(CONVERTS);
        }
        if (shape.rejectsUnknown()) {
            traits.add(REJECTS_UNKNOWN);
        }
        Map<String, Object> document = new LinkedHashMap<>();
        document.put(key, fields);
        putAliases(document, aliases);
        putUnlessEmpty(document, IGNORED, List.copyOf(new TreeSet<>(shape.ignored())));
        putUnlessEmpty(document, REQUIRED, required);
        putUnlessEmpty(document, TRAITS, traits);
        return document;
    }

    private static void putAliases(Map<String, Object> document, Map<String, List<String>> aliases) {
        Map<String, List<String>> present = new TreeMap<>(aliases);
        present.values().removeIf(List::isEmpty);
        if (!present.isEmpty()) {
            document.put(ALIASES, present);
        }
    }

    static void putUnlessEmpty(Map<String, Object> document, String key, List<String> values) {
        if (!values.isEmpty()) {
            document.put(key, values);
        }
    }

    /** A form that a later release has added is unknown, and so differs from nothing. */
    private static Shape read(@Nullable Object node) {
        if (node instanceof String type) {
            return type.equals(ANY) ? Shape.ANY : new Shape.Scalar(type);
        }
        Map<?, ?> document = map(node);
        if (document.containsKey(FIELDS)) {
            return readFields(document, FIELDS);
        } else if (document.containsKey(ENUM)) {
            Map<String, List<String>> aliases = new TreeMap<>();
            texts(document.get(ENUM)).forEach(constant -> aliases.put(constant, aliasesOf(document, constant)));
            return new Shape.Constants(aliases);
        } else if (document.containsKey(LIST)) {
            return new Shape.ListOf(read(document.get(LIST)));
        } else if (document.containsKey(MAP)) {
            return new Shape.MapOf(read(document.get(KEYS)), read(document.get(MAP)));
        } else if (document.containsKey(SUBTYPES)) {
            Map<String, Shape> subtypes = new TreeMap<>();
            map(document.get(SUBTYPES)).forEach((name, subtype) -> subtypes.put(name.toString(), read(subtype)));
            return new Shape.Choice(String.valueOf(document.get(PROPERTY)), subtypes);
        }
        return Shape.ANY;
    }

    private static Shape.Fields readFields(Map<?, ?> document, String key) {
        List<String> required = texts(document.get(REQUIRED));
        List<String> traits = texts(document.get(TRAITS));
        List<Shape.Field> fields = new ArrayList<>();
        map(document.get(key)).forEach((stored, shape) -> {
            String name = stored.toString();
            fields.add(new Shape.Field(name, aliasesOf(document, name), read(shape), required.contains(name)));
        });
        return new Shape.Fields(
                List.copyOf(fields),
                Set.copyOf(texts(document.get(IGNORED))),
                traits.contains(REJECTS_UNKNOWN),
                traits.contains(CONVERTS));
    }

    private static List<String> aliasesOf(Map<?, ?> document, String name) {
        return texts(map(document.get(ALIASES)).get(name));
    }

    static Map<?, ?> map(@Nullable Object node) {
        return node instanceof Map<?, ?> map ? map : Map.of();
    }

    static List<String> texts(@Nullable Object node) {
        return node instanceof List<?> list ? list.stream().map(String::valueOf).toList() : List.of();
    }
}
