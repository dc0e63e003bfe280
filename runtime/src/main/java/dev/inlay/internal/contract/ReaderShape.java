package dev.inlay.internal.contract;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.internal.json.SealedTypes;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A reader's {@link Shape}, prepared to find the names in a stored value that the reader skips. Thread-safe. */
final class ReaderShape {

    private static final Set<String> WHOLE_NUMBERS =
            Set.of("byte", "short", "int", "long", "Byte", "Short", "Integer", "Long", "BigInteger");

    private static final Set<String> OTHER_PLAIN_SCALARS = Set.of("String", "Boolean", "Float", "Double", "BigDecimal");

    private static final int DATE_LENGTH = "2031-03-01".length();

    /** A class with {@code @JsonAnySetter} writes any name. */
    private static final int MAX_HARMLESS = 200;

    private final Shape shape;
    private final boolean isWholeNumber;
    private final boolean isPrimitive;
    private final boolean isDate;
    private final boolean isCutOff;
    private final boolean isComplete;

    /** By the names and aliases of fields, or by the names of subtypes. */
    private final Map<String, ReaderShape> parts = new HashMap<>();

    /** Of a list or a map. */
    private final @Nullable ReaderShape element;

    /** The names that are ignored on purpose, and those that the reader has been seen to write, as that of a computed property. */
    private final Set<String> harmless = ConcurrentHashMap.newKeySet();

    @SuppressWarnings("ReferenceEquality") // That is how the mark is recognised.
    ReaderShape(Shape shape) {
        this.shape = shape;
        this.isCutOff = shape == Shape.CUT_OFF;
        this.isWholeNumber = shape instanceof Shape.Scalar scalar && WHOLE_NUMBERS.contains(scalar.type());
        this.isPrimitive = shape instanceof Shape.Scalar scalar
                && Character.isLowerCase(scalar.type().charAt(0));
        this.isDate = shape.equals(new Shape.Scalar("LocalDate"));
        this.element = switch (shape) {
            case Shape.ListOf list -> new ReaderShape(list.element());
            case Shape.MapOf map -> new ReaderShape(map.value());
            default -> null;
        };
        if (shape instanceof Shape.Fields fields) {
            harmless.addAll(fields.ignored());
            harmless.add(SealedTypes.PROPERTY);
            for (Shape.Field field : fields.fields()) {
                ReaderShape part = new ReaderShape(field.shape());
                field.aliases().forEach(alias -> parts.putIfAbsent(alias, part));
                parts.put(field.name(), part);
            }
        } else if (shape instanceof Shape.Choice choice) {
            choice.subtypes().forEach((name, subtype) -> {
                ReaderShape part = new ReaderShape(subtype);
                part.harmless.add(choice.property());
                parts.put(name, part);
            });
        }
        this.isComplete = !isCutOff
                && (element == null || element.isComplete)
                && parts.values().stream().allMatch(ReaderShape::isComplete);
    }

    /** Whether the shape describes its type down to any depth. */
    boolean isComplete() {
        return isComplete;
    }

    /** Whether a reader can skip or round anything. */
    boolean canLose() {
        return isCutOff
                || isWholeNumber
                || isPrimitive
                || isDate
                || shape instanceof Shape.Constants
                || shape instanceof Shape.Fields
                || shape instanceof Shape.Choice
                || (element != null && element.canLose());
    }

    /** Whether the value at the parser's token certainly has nothing that the reader skips or rounds. Builds no tree. */
    boolean covers(JsonParser json) throws IOException {
        JsonToken token = json.currentToken();
        if (isCutOff) {
            return token == JsonToken.VALUE_NULL;
        } else if (token == JsonToken.START_ARRAY && element != null) {
            while (json.nextToken() != JsonToken.END_ARRAY) {
                if (!element.covers(json)) {
                    return false;
                }
            }
        } else if (token == JsonToken.START_OBJECT && (element != null || shape instanceof Shape.Fields)) {
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                ReaderShape part = element == null ? parts.get(name) : element;
                boolean isNull = json.nextToken() == JsonToken.VALUE_NULL;
                if (part == null ? !isNull && !harmless.contains(name) : !part.covers(json)) {
                    return false;
                }
                json.skipChildren();
            }
        } else if (token == JsonToken.START_OBJECT && shape instanceof Shape.Choice) {
            // The name of the subtype may follow its fields.
            return false;
        } else {
            json.skipChildren();
        }
        return switch (token) {
            case VALUE_NUMBER_FLOAT -> !isWholeNumber;
            case VALUE_NUMBER_INT -> !(shape instanceof Shape.Constants constants) || constants.reads(json.getText());
            case VALUE_NULL -> !isPrimitive;
            case VALUE_STRING -> !isDate || json.getTextLength() <= DATE_LENGTH;
            case null, default -> true;
        };
    }

    /**
     * The shape of whoever has written these values, as far as they show it.
     *
     * @param again the same values as the reader writes them
     */
    Shape ofWriter(List<@Nullable Object> stored, List<@Nullable Object> again) {
        return switch (shape) {
            case Shape.ListOf _ ->
                new Shape.ListOf(Objects.requireNonNull(element).below(ValuePath.Each.ELEMENT, stored, again));
            case Shape.MapOf _ ->
                new Shape.MapOf(Shape.ANY, Objects.requireNonNull(element).below(ValuePath.Each.VALUE, stored, again));
            case Shape.Fields fields -> fieldsOfWriter(fields, stored, again);
            case Shape.Choice choice -> {
                Map<String, Shape> subtypes = new TreeMap<>();
                parts.forEach((name, part) ->
                        subtypes.put(name, part.below(new ValuePath.Subtype(choice.property(), name), stored, again)));
                yield new Shape.Choice(choice.property(), subtypes);
            }
            default ->
                stored.stream()
                        .flatMap(value -> Stream.ofNullable(otherType(value)))
                        .findFirst()
                        .<Shape>map(Shape.Scalar::new)
                        .orElse(Shape.ANY);
        };
    }

    /**
     * The first field that has a scalar where the reader has an object or a list, or the reverse. A mapper may accept that, so it only explains a
     * read that has failed.
     */
    @Nullable Difference otherStructure(ValuePath path, List<@Nullable Object> stored) {
        Shape written = stored.stream()
                .flatMap(value -> Stream.ofNullable(otherStructureOf(value)))
                .findFirst()
                .orElse(null);
        if (written != null) {
            return path.steps().isEmpty() ? null : ShapeComparison.retyped(written, shape, path);
        }
        Map<ValuePath.Step, ReaderShape> below = new LinkedHashMap<>();
        if (element != null) {
            below.put(shape instanceof Shape.ListOf ? ValuePath.Each.ELEMENT : ValuePath.Each.VALUE, element);
        }
        parts.forEach((name, part) -> below.put(
                shape instanceof Shape.Choice choice
                        ? new ValuePath.Subtype(choice.property(), name)
                        : new ValuePath.Into(name, name),
                part));
        for (Map.Entry<ValuePath.Step, ReaderShape> part : below.entrySet()) {
            List<@Nullable Object> values = select(ValuePath.ROOT.then(part.getKey()), stored);
            Difference found = part.getValue().otherStructure(path.then(part.getKey()), values);
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private @Nullable Shape otherStructureOf(@Nullable Object value) {
        // Other scalars, such as times, have a form as a list or an object.
        boolean needsScalar = shape instanceof Shape.Scalar scalar
                && (isPrimitive || isWholeNumber || OTHER_PLAIN_SCALARS.contains(scalar.type()));
        // An array of bytes or of characters is a text.
        boolean needsStructure = shape instanceof Shape.Fields fields
                ? !fields.converts()
                : element != null && !(element.isPrimitive && value instanceof String);
        return switch (value) {
            case null -> null;
            case Map<?, ?> _ -> needsScalar ? Shape.Fields.NONE : null;
            case List<?> _ -> needsScalar ? new Shape.ListOf(Shape.ANY) : null;
            default -> needsStructure ? scalarOf(value) : null;
        };
    }

    /** JSON does not tell the class of a number, so a wrapper is taken to have the former one. */
    private Shape scalarOf(Object value) {
        if (value instanceof BigDecimal
                && shape instanceof Shape.Fields wrapper
                && wrapper.fields().size() == 1
                && wrapper.fields().getFirst().shape() instanceof Shape.Scalar wrapped
                && !wrapped.type().equals("String")) {
            return wrapped;
        }
        return new Shape.Scalar(
                value instanceof BigDecimal ? "number" : value.getClass().getSimpleName());
    }

    /** The type of a value that a mapper converts to the reader's type without a failure, but with a loss; null for any other. */
    private @Nullable String otherType(@Nullable Object value) {
        return switch (value) {
            case null -> isPrimitive ? "null" : null;
            case BigDecimal number
            when isWholeNumber && number.stripTrailingZeros().scale() > 0 -> "double";
            case BigDecimal number
            when shape instanceof Shape.Constants constants && !constants.reads(number.toString()) -> "int";
            case String text when isDate && text.matches("\\d{4}-\\d\\d-\\d\\dT.*") -> "LocalDateTime";
            default -> null;
        };
    }

    private Shape below(ValuePath.Step step, List<@Nullable Object> stored, List<@Nullable Object> again) {
        ValuePath path = ValuePath.ROOT.then(step);
        return ofWriter(select(path, stored), select(path.ofReader(), again));
    }

    private static List<@Nullable Object> select(ValuePath path, List<@Nullable Object> values) {
        List<@Nullable Object> found = new ArrayList<>();
        values.forEach(value -> found.addAll(path.select(value)));
        return found;
    }

    private Shape fieldsOfWriter(Shape.Fields reader, List<@Nullable Object> stored, List<@Nullable Object> again) {
        Set<String> names = namesIn(stored);
        Set<String> written = namesIn(again);
        List<Shape.Field> fields = new ArrayList<>();
        for (String name : names) {
            Shape.Field target = reader.readerOf(name);
            if (target != null) {
                ValuePath.Into into = new ValuePath.Into(name, target.name());
                fields.add(Shape.Field.of(
                        name, Objects.requireNonNull(parts.get(name)).below(into, stored, again)));
            } else if (written.contains(name)) {
                if (harmless.size() < MAX_HARMLESS) {
                    harmless.add(name);
                }
            } else if (!harmless.contains(name)) {
                fields.add(Shape.Field.of(name, Shape.ANY));
            }
        }
        return names.isEmpty() ? Shape.ANY : Shape.Fields.of(fields);
    }

    private static Set<String> namesIn(List<@Nullable Object> values) {
        Set<String> names = new TreeSet<>();
        for (Object value : values) {
            if (value instanceof Map<?, ?> object) {
                object.keySet().forEach(name -> names.add(String.valueOf(name)));
            }
        }
        return names;
    }
}
