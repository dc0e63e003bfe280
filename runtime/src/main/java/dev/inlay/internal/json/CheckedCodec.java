package dev.inlay.internal.json;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants.Variant;
import dev.inlay.internal.json.RoundTrips.Draft;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The codec for the application's values in state, actors, events and jobs. It refuses a value that would not be read as it was written. Programs in
 * any language read this JSON, and queries search it, so the formats that the application has chosen for times and numbers stay. Thread-safe.
 */
public final class CheckedCodec implements JsonCodec, CodecVariants {

    /** Of containers without a declared type. */
    private static final int MAX_DEPTH = 200;

    private final JsonCodec application;
    private final boolean isMessage;
    private final RoundTrips trips;
    private final LosslessTypes lossless;

    /** The types whose values need no round trip. */
    private final Set<Type> trusted = ConcurrentHashMap.newKeySet();

    private CheckedCodec(JsonCodec application, boolean isMessage) {
        this.application = application;
        this.isMessage = isMessage;
        this.trips = new RoundTrips(application, Variant.FAITHFUL);
        this.lossless = new LosslessTypes(trips);
    }

    /** For values that this application reads again. A codec that the application has written decides by itself what it refuses. */
    public static JsonCodec ofStored(JsonCodec application) {
        return CodecVariants.exist(application) ? new CheckedCodec(application, false) : application;
    }

    /** For events and calls. Their receiver may have classes of its own, so it is no fault that the sender's class can only be written. */
    public static JsonCodec ofMessages(JsonCodec application) {
        return CodecVariants.exist(application) ? new CheckedCodec(application, true) : application;
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return encode(value, Object.class);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        if (value == null || value instanceof String) {
            return application.encode(value, type);
        }
        Type readAs = typeOfReader(value, type);
        if (readAs == null) {
            Walk walk = new Walk(new IdentityHashMap<>(4), !isMessage && type == Object.class);
            JsonCodec writer = trips.codec(writerOfParts(value, walk, 0));
            return trips.withReadableNumbers(writer.encode(value, type), value.getClass());
        }
        return isTrusted(value, readAs)
                ? trips.withReadableNumbers(application.encode(value, type), readAs)
                : checked(value, readAs).json();
    }

    /**
     * One pass over the parts of a value.
     *
     * @param isUndeclared whether nothing says as which type this application reads the value
     */
    private record Walk(IdentityHashMap<Object, Object> visited, boolean isUndeclared) {}

    /** Whether a text, a number or a flag stands beside something else, so that the reader can only ask for {@code Object}. */
    private static boolean isMixed(Collection<? extends @Nullable Object> elements) {
        return elements.stream()
                        .anyMatch(each -> each instanceof String || each instanceof Number || each instanceof Boolean)
                && elements.stream()
                                .filter(Objects::nonNull)
                                .map(Object::getClass)
                                .distinct()
                                .limit(2)
                                .count()
                        > 1;
    }

    private Variant writerAsObject(Object element, Object container) {
        if (element instanceof Integer || element instanceof Boolean) {
            return Variant.PLAIN;
        }
        Draft draft = trips.inFormatOfMapper(element, Object.class);
        if (draft.loss() != null) {
            throw RoundTrips.refusal(container instanceof Map ? Map.class : Collection.class, "[]" + draft.loss());
        }
        return draft.writer();
    }

    /** Null if only the reader knows the types of the value's parts. */
    private @Nullable Type typeOfReader(Object value, Type declared) {
        if (declared instanceof Class<?> plain) {
            // The compiler has not checked the data of a job: a map can stand for a record.
            boolean says = plain != Object.class && plain.isInstance(value) && plain.getTypeParameters().length == 0;
            return says ? plain : ownType(value);
        }
        return isMessage && hasVariable(declared) && !JsonWriter.isComplete(declared) ? ownType(value) : declared;
    }

    private static @Nullable Type ownType(Object value) {
        Class<?> type = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        boolean isErased = value instanceof Iterable
                || value instanceof Map
                || value instanceof Object[]
                || type.getTypeParameters().length > 0;
        return isErased ? null : type;
    }

    private boolean isTrusted(Object value, Type type) {
        return trusted.contains(type)
                && (!(type instanceof Class<?> declared) || declared == value.getClass() || declared.isPrimitive());
    }

    private Draft checked(Object value, Type type) {
        // The reader may ask for the sealed type.
        if (type instanceof Class<?> own && SealedTypes.needsName(own)) {
            Draft named = trips.draft(value, type, Variant.EXTENDED, Variant.FAITHFUL);
            if (named.loss() == null) {
                return named;
            }
        }
        Draft draft = trips.inFormatOfMapper(value, type);
        String loss = draft.loss();
        if (loss == null) {
            if (draft.writer() == Variant.PLAIN && lossless.isProvenBy(value, type)) {
                trusted.add(type);
            }
            return draft;
        } else if (!draft.isReadable()) {
            return orRefused(
                    draft, type, isMessage || (type == value.getClass() && arrivesAsSupertype(value, draft.json())));
        } else if (loss.endsWith(ValueComparison.LOST_NANOS)) {
            return orRefused(draft, type, false);
        }
        Draft neutral = trips.inNeutralFormat(value, type, Variant.NEUTRAL_COMPLETE);
        if (neutral == null || neutral.loss() != null) {
            return orRefused(draft, type, false);
        }
        // Only the application's own settings change the value. An empty property that they leave out fits any reader.
        return !isMessage && trips.loss(value, neutral.json(), type) == null ? neutral : draft;
    }

    /** The class of a value may be an implementation that nobody names, as that of a {@code ZoneId}. */
    private boolean arrivesAsSupertype(Object value, byte[] json) {
        return Supertypes.of(value.getClass())
                .skip(1)
                .anyMatch(supertype -> trips.loss(value, json, supertype) == null);
    }

    private static Draft orRefused(Draft draft, Type type, boolean isAccepted) {
        if (!isAccepted) {
            throw RoundTrips.refusal(type, Objects.requireNonNull(draft.loss()));
        }
        return draft;
    }

    /** Checks each part as an object of its own class, and returns the variant that all parts need. The mapper reports a cycle. */
    private Variant writerOfParts(Object container, Walk walk, int depth) {
        Variant needed = Variant.PLAIN;
        if (depth == MAX_DEPTH || walk.visited().put(container, container) != null) {
            return needed;
        }
        Collection<? extends @Nullable Object> elements = elementsOf(container);
        if (elements == null) {
            return writerOfFields(container, walk, depth);
        }
        if (container instanceof Map<?, ?> map) {
            for (Object key : map.keySet()) {
                if (key != null
                        && !(key instanceof String)
                        && ownType(key) instanceof Class<?> type
                        && !lossless.containsKeysOf(type)) {
                    needed = later(
                            needed, checked(Map.of(key, true), new KeysOf(type)).writer());
                }
            }
        }
        boolean isReadAsObjects = walk.isUndeclared() && isMixed(elements);
        for (Object element : elements) {
            if (element != null && !(element instanceof String) && !ValueComparison.isLazy(element)) {
                needed = later(
                        needed, isReadAsObjects ? writerAsObject(element, container) : writerOf(element, walk, depth));
            }
        }
        return needed;
    }

    /** For a generic class: only the fields of its type parameters have no declared type. */
    private Variant writerOfFields(Object owner, Walk walk, int depth) {
        Variant needed = Variant.PLAIN;
        List<ValueField> fields = isCustomized(owner.getClass()) ? List.of() : ValueField.allOf(owner.getClass());
        if (fields.stream().anyMatch(ValueField::isHidden)) {
            checkHiddenFields(owner, fields);
        }
        for (ValueField each : fields) {
            Object value = each.isWritten() ? each.valueIn(owner) : null;
            Type declared = each.field().getGenericType();
            if (value == null || ValueComparison.isLazy(value)) {
                continue;
            } else if (hasVariable(declared) || each.field().getAnnotations().length > 0) {
                needed = later(needed, writerOf(value, walk, depth));
            } else if (!isTrusted(value, declared)) {
                needed = later(needed, checked(value, declared).writer());
            }
        }
        return needed;
    }

    /** The mapper may see such a field all the same, or a constructor may compute it. A class that cannot be read without its type arguments passes. */
    private void checkHiddenFields(Object owner, List<ValueField> fields) {
        Class<?> type = owner.getClass();
        JsonCodec neutral = trips.codec(Variant.NEUTRAL_COMPLETE);
        Object arrived;
        try {
            arrived = neutral.decode(neutral.encode(owner), type);
        } catch (RuntimeException unreadable) {
            return;
        }
        for (ValueField each : type.isInstance(arrived) ? fields : List.<ValueField>of()) {
            String loss = each.isHidden() ? lossOf(each, owner, Objects.requireNonNull(arrived)) : null;
            if (loss != null) {
                throw RoundTrips.refusal(type, "." + each.field().getName() + loss);
            }
        }
    }

    /** What has the type of a parameter is read as a map or a text here, so only its absence says something. */
    private @Nullable String lossOf(ValueField field, Object sent, Object arrived) {
        Object after = field.valueIn(arrived);
        boolean isAbsent = after == null || (elementsOf(after) instanceof Collection<?> elements && elements.isEmpty());
        return isAbsent || !hasVariable(field.field().getGenericType())
                ? ValueComparison.loss(field.valueIn(sent), after, trips.codec(Variant.PLAIN))
                : null;
    }

    private static boolean hasVariable(Type type) {
        return !(type instanceof Class<?>)
                && (!(type instanceof ParameterizedType generic)
                        || Stream.of(generic.getActualTypeArguments()).anyMatch(CheckedCodec::hasVariable));
    }

    private static Variant later(Variant one, Variant other) {
        return other.compareTo(one) > 0 ? other : one;
    }

    /** The type {@code Map<K, Boolean>}. */
    private record KeysOf(Type key) implements ParameterizedType {

        @Override
        public Type[] getActualTypeArguments() {
            return new Type[] {key, Boolean.class};
        }

        @Override
        public Type getRawType() {
            return Map.class;
        }

        @Override
        public @Nullable Type getOwnerType() {
            return null;
        }

        @Override
        public String getTypeName() {
            return "a map with keys of " + key.getTypeName();
        }
    }

    private Variant writerOf(Object part, Walk walk, int depth) {
        Type type = ownType(part);
        if (type == null) {
            return writerOfParts(part, walk, depth + 1);
        } else if (part instanceof BigDecimal number && !MarkedDecimals.fitsDouble(number)) {
            return Variant.EXTENDED;
        }
        return isTrusted(part, type) ? Variant.PLAIN : checked(part, type).writer();
    }

    private static @Nullable Collection<? extends @Nullable Object> elementsOf(Object container) {
        return switch (container) {
            case Collection<?> elements -> elements;
            case Map<?, ?> map -> map.values();
            case Object[] array -> Arrays.asList(array);
            case Optional<?> optional -> optional.stream().toList();
            default -> null;
        };
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        return trips.reader().decode(json, type);
    }

    @Override
    public JsonCodec variant(Variant variant) {
        return trips.codec(variant);
    }

    @Override
    public boolean isCustomized(Class<?> type) {
        return CodecVariants.customizes(application, type);
    }

    @Override
    public TypeOutline outline(Type type) {
        return CodecVariants.outline(trips.reader(), type);
    }
}
