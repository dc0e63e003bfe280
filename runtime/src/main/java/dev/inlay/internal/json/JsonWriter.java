package dev.inlay.internal.json;

import java.io.IOException;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Writes values with the type ids of {@code @JsonTypeInfo}. Jackson takes an element's id from the declared type of its container,
 * so after type erasure it writes none. This class gives it the declared type if there is one, and otherwise has each element with
 * an id written as if it stood alone. Values without ids are written as the mapper writes them. Thread-safe.
 */
public abstract class JsonWriter {

    /** Jackson's own limit. A container that contains itself ends here. */
    private static final int MAX_DEPTH = 1000;

    private final Map<Class<?>, Kind> kinds = new ConcurrentHashMap<>();

    private enum Kind {
        WITH_ID,
        CONTAINER,
        OTHER
    }

    /** Writes a value by its class alone. */
    protected abstract byte[] writeUntyped(@Nullable Object value) throws IOException;

    /**
     * Writes a value with the type arguments of a type.
     *
     * @param writtenClass the class whose properties are written: that of the type, or a subclass
     */
    protected abstract byte[] writeTyped(Object value, Type type, Class<?> writtenClass) throws IOException;

    /** Whether the mapper writes a type id for objects of this class. */
    protected abstract boolean hasTypeId(Class<?> type);

    /** An object that the mapper writes like this value at the root of a document. */
    protected abstract Object standalone(Object value);

    /** @param type the declared type; {@code Object} if there is none */
    public final byte[] write(@Nullable Object value, Type type) throws IOException {
        if (value == null) {
            return writeUntyped(null);
        }
        Class<?> raw = rawClass(type);
        boolean isContainer = kind(value) == Kind.CONTAINER;
        if (raw == null || !raw.isInstance(value)) {
            return writeUntyped(isContainer && containsIds(value, 0) ? withIds(value, 0) : value);
        } else if (isContainer && !isComplete(type) && containsIds(value, 0)) {
            return writeUntyped(withIds(value, 0));
        }
        // The class of a container, such as the values of a map, may lack the type parameters.
        return writeTyped(value, type, isContainer ? raw : value.getClass());
    }

    /** Null unless the type has type arguments: a plain class tells nothing that the value does not. */
    private static @Nullable Class<?> rawClass(Type type) {
        if (type instanceof GenericArrayType array) {
            Class<?> component = rawClass(array.getGenericComponentType());
            return component == null ? null : component.arrayType();
        }
        return type instanceof ParameterizedType generic ? (Class<?>) generic.getRawType() : null;
    }

    /** Whether the type names a class for all that a value contains, unlike {@code List<T>} or {@code Map<String, Object>}. */
    static boolean isComplete(Type type) {
        if (type instanceof ParameterizedType generic) {
            return Arrays.stream(generic.getActualTypeArguments()).allMatch(JsonWriter::isComplete);
        } else if (type instanceof WildcardType wildcard) {
            return isComplete(wildcard.getUpperBounds()[0]);
        } else if (type instanceof GenericArrayType array) {
            return isComplete(array.getGenericComponentType());
        }
        return type instanceof Class<?> plain && plain != Object.class && plain.getTypeParameters().length == 0;
    }

    private Kind kind(@Nullable Object value) {
        if (value == null || value instanceof String) {
            return Kind.OTHER;
        }
        Class<?> type = value.getClass();
        Kind kind = kinds.get(type);
        if (kind == null) {
            kind = hasTypeId(type) ? Kind.WITH_ID : isErasedContainer(type) ? Kind.CONTAINER : Kind.OTHER;
            kinds.put(type, kind);
        }
        return kind;
    }

    /** A class such as {@code Payments extends ArrayList<Payment>} declares its elements itself. */
    private static boolean isErasedContainer(Class<?> type) {
        if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return type.getTypeParameters().length > 0 || type.getName().startsWith("java.");
        }
        return type == Optional.class || type == Object[].class;
    }

    private static Collection<?> elements(Object container, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException("it is nested more than " + MAX_DEPTH + " levels deep, or contains itself");
        } else if (container instanceof Map<?, ?> map) {
            return map.values();
        } else if (container instanceof Optional<?> optional) {
            return optional.stream().toList();
        }
        return container instanceof Object[] array ? Arrays.asList(array) : (Collection<?>) container;
    }

    private boolean containsIds(Object container, int depth) throws IOException {
        for (Object element : elements(container, depth)) {
            Kind kind = kind(element);
            if (kind == Kind.WITH_ID || (kind == Kind.CONTAINER && containsIds(element, depth + 1))) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Object withIds(@Nullable Object value, int depth) throws IOException {
        Kind kind = kind(value);
        if (value == null || kind != Kind.CONTAINER) {
            return value != null && kind == Kind.WITH_ID ? standalone(value) : value;
        }
        Collection<?> elements = elements(value, depth);
        if (value instanceof Map<?, ?> map) {
            Map<Object, @Nullable Object> copy = new LinkedHashMap<>();
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                copy.put(entry.getKey(), withIds(entry.getValue(), depth + 1));
            }
            return copy;
        }
        List<@Nullable Object> copy = new ArrayList<>();
        for (Object element : elements) {
            copy.add(withIds(element, depth + 1));
        }
        return value instanceof Optional<?> ? Optional.ofNullable(copy.isEmpty() ? null : copy.get(0)) : copy;
    }
}
