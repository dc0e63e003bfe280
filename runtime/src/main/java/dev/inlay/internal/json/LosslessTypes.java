package dev.inlay.internal.json;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.CodecVariants.Variant;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the types of which a mapper returns each value as it was, so that their values need no round trip. In doubt, a type is none. Thread-safe. */
final class LosslessTypes {

    /** A format or a serializer that loses something changes the sample of its class. */
    private static final Map<Class<?>, Object> SAMPLES = Stream.of(
                    " <a> ",
                    true,
                    'a',
                    Byte.MAX_VALUE,
                    Short.MAX_VALUE,
                    Integer.MAX_VALUE,
                    Long.MAX_VALUE,
                    (float) Math.PI,
                    Math.PI,
                    new BigDecimal("12345678901234567890.1234567891"),
                    BigInteger.TEN.pow(30).add(BigInteger.ONE),
                    new UUID(1, 2),
                    new byte[] {-1},
                    Instant.ofEpochSecond(1, 1),
                    Duration.ofSeconds(1, 1),
                    LocalDate.of(1901, 2, 3),
                    LocalTime.of(13, 2, 3, 1),
                    LocalDateTime.of(1901, 2, 3, 13, 2, 3, 1),
                    OffsetDateTime.of(1901, 2, 3, 13, 2, 3, 1, ZoneOffset.ofHoursMinutes(1, 23)))
            .collect(Collectors.toUnmodifiableMap(Object::getClass, sample -> sample));

    private static final Set<Type> COLLECTIONS = Set.of(List.class, Set.class, Collection.class);

    /** The annotations of Jackson that change no value. */
    private static final Set<Class<?>> HARMLESS =
            Set.of(JsonAlias.class, JsonCreator.class, JsonIgnoreProperties.class, JsonProperty.class);

    /** Loses something if the mapper leaves out empty values. */
    record EmptyValues(
            @Nullable String absent, String text, List<String> list, Map<String, String> map, Integer zero) {}

    /** Gets its initial value back if the mapper leaves out nulls. */
    static final class Initialized {
        @JsonProperty
        public @Nullable String text = "initial";
    }

    private final RoundTrips trips;
    private final Map<Type, Set<ValueField>> unproven = new ConcurrentHashMap<>();
    private final Map<Type, Boolean> known = new ConcurrentHashMap<>();

    LosslessTypes(RoundTrips trips) {
        this.trips = trips;
    }

    /** For a class, the answer holds only for objects of exactly that class. */
    private boolean contains(Type type) {
        Boolean isLossless = known.get(type);
        if (isLossless == null) {
            // Ends the recursion for a type that contains itself. Meanwhile, other threads check their values.
            known.putIfAbsent(type, false);
            isLossless = analyze(type);
            known.put(type, isLossless);
        }
        return isLossless;
    }

    /** A key is written as a text, from which only a scalar can be read. */
    boolean containsKeysOf(Class<?> type) {
        return (type.isEnum() || SAMPLES.containsKey(type)) && contains(type);
    }

    private boolean analyze(Type type) {
        if (type instanceof ParameterizedType generic) {
            Type[] arguments = generic.getActualTypeArguments();
            boolean isContainer = COLLECTIONS.contains(generic.getRawType())
                    || (generic.getRawType() == Map.class && arguments[0] == String.class);
            return isContainer && isLosslessPart(arguments[arguments.length - 1]);
        }
        if (!(type instanceof Class<?> declared)) {
            return false;
        }
        Object sample = SAMPLES.get(MethodType.methodType(declared).wrap().returnType());
        if (sample != null) {
            return arrives(sample, declared);
        } else if (declared.isEnum()) {
            return Stream.of(declared.getEnumConstants()).allMatch(constant -> arrives(constant, declared));
        }
        return !declared.isArray() && !ValueComparison.isOfJdk(declared) && hasLosslessFields(declared);
    }

    /**
     * Whether the values that have arrived so far, with this one, show that all will. The constructor or a setter of a bean may drop a field, and only
     * a value that has the field shows that.
     */
    boolean isProvenBy(Object arrived, Type type) {
        if (!contains(type)) {
            return false;
        } else if (!isBean(type)) {
            return true;
        }
        Set<ValueField> left = unproven.computeIfAbsent(type, _ -> {
            Set<ValueField> all = ConcurrentHashMap.newKeySet();
            ValueField.allOf((Class<?>) type).stream()
                    .filter(ValueField::isExpected)
                    .forEach(all::add);
            return all;
        });
        if (type == arrived.getClass()) {
            left.removeIf(field -> !isEmpty(field.valueIn(arrived)));
        }
        return left.isEmpty();
    }

    private static boolean isBean(Type type) {
        return type instanceof Class<?> declared
                && !declared.isRecord()
                && !declared.isEnum()
                && !ValueComparison.isOfJdk(declared);
    }

    private static boolean isEmpty(@Nullable Object value) {
        return switch (value) {
            case null -> true;
            case Boolean flag -> !flag;
            case Number number -> number.doubleValue() == 0;
            case Collection<?> elements -> elements.isEmpty();
            case Map<?, ?> map -> map.isEmpty();
            default -> value.equals("");
        };
    }

    /** A field can have an object of a subclass, and no value proves a bean that it lacks. */
    private boolean isLosslessPart(Type type) {
        boolean isExact = !(type instanceof Class<?> declared)
                || Modifier.isFinal(declared.getModifiers())
                || declared.isEnum()
                || SAMPLES.containsKey(declared);
        return isExact && !isBean(type) && contains(type);
    }

    private boolean hasLosslessFields(Class<?> type) {
        if (type.getTypeParameters().length > 0
                || !(CodecVariants.outline(trips.reader(), type) instanceof TypeOutline.Bean bean)
                || CodecVariants.customizes(trips.codec(Variant.PLAIN), type)
                || Supertypes.of(type).anyMatch(LosslessTypes::hasConversion)
                || !keepsEmptyValues(type)) {
            return false;
        }
        Set<String> read = bean.properties().stream()
                .map(property -> ValueField.stem(property.name()))
                .collect(Collectors.toSet());
        return ValueField.allOf(type).stream().allMatch(each -> {
            Field field = each.field();
            return Modifier.isTransient(field.getModifiers())
                    || ((each.getter() != null || Modifier.isPublic(field.getModifiers()))
                            && read.contains(ValueField.stem(field.getName()))
                            && isLosslessPart(field.getGenericType()));
        });
    }

    private static boolean hasConversion(Class<?> type) {
        return Stream.of(new AnnotatedElement[] {type}, type.getDeclaredFields(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .flatMap(member -> Stream.of(member.getAnnotations()))
                .map(Annotation::annotationType)
                .anyMatch(annotation -> !HARMLESS.contains(annotation)
                        && (annotation.isAnnotationPresent(JacksonAnnotation.class)
                                || annotation.isAnnotationPresent(JacksonAnnotationsInside.class)));
    }

    private boolean keepsEmptyValues(Class<?> type) {
        Initialized cleared = new Initialized();
        cleared.text = null;
        return arrives(new EmptyValues(null, "", List.of(), Map.of(), 0), EmptyValues.class)
                && (type.isRecord() || arrives(cleared, Initialized.class));
    }

    private boolean arrives(Object sample, Type type) {
        try {
            return trips.loss(sample, trips.codec(Variant.PLAIN).encode(sample, type), type) == null;
        } catch (CodecException unwritable) {
            return false;
        }
    }
}
