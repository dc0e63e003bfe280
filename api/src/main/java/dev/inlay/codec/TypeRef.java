package dev.inlay.codec;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;

/**
 * A reference to a generic type, for clients that convert JSON to a type such as {@code List<Order>}. It has the same
 * purpose as Spring's {@code ParameterizedTypeReference}. Create it as an anonymous subclass:
 * {@code new TypeRef<List<Order>>() {}}.
 *
 * @param <T> the referenced type
 */
public abstract class TypeRef<T> {

    private final Type type;

    /**
     * Captures the type argument of the anonymous subclass.
     *
     * @throws IllegalStateException if the subclass has no type argument
     */
    protected TypeRef() {
        if (!(getClass().getGenericSuperclass() instanceof ParameterizedType parameterized)) {
            throw new IllegalStateException("TypeRef needs its type argument: new TypeRef<List<Order>>() {}");
        }
        this.type = parameterized.getActualTypeArguments()[0];
    }

    private TypeRef(Type type) {
        this.type = type;
    }

    /**
     * Returns a reference to a class that is not generic.
     *
     * @param <T> the referenced type
     * @param type the class
     * @return the reference
     */
    public static <T> TypeRef<T> of(Class<T> type) {
        return new TypeRef<>(type) {};
    }

    /**
     * Returns a reference to a type that is known only at run time, such as the type of a method parameter.
     *
     * @param type the type
     * @return the reference
     */
    public static TypeRef<Object> ofUnknown(Type type) {
        return new TypeRef<>(type) {};
    }

    /** {@return the referenced type} */
    public final Type type() {
        return type;
    }

    @Override
    public final String toString() {
        return type.getTypeName();
    }
}
