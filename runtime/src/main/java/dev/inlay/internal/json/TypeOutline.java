package dev.inlay.internal.json;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** How a mapper reads one type, without the types within it. Those can be passed to the same mapper again. */
public sealed interface TypeOutline {

    /** Is read as a whole: a number, a text, an enum, or whatever has a deserializer of its own. */
    record Leaf(Class<?> type) implements TypeOutline {}

    /** Is read as its content, as an {@code Optional} is. */
    record Reference(Type content) implements TypeOutline {}

    /** A collection or an array. */
    record Elements(Type element) implements TypeOutline {}

    /** A map. */
    record Entries(Type key, Type value) implements TypeOutline {}

    /**
     * A record or a bean.
     *
     * @param ignored the names that the application has told the mapper to skip
     * @param rejectsUnknown whether a name that it does not know fails the read
     * @param converts whether a creator also makes it from another kind of value, such as a number
     */
    record Bean(List<Property> properties, Set<String> ignored, boolean rejectsUnknown, boolean converts)
            implements TypeOutline {}

    /** @param isRequired whether the read fails without it */
    record Property(String name, List<String> aliases, Type type, boolean isRequired) {}

    /** An abstract type whose class is named by a property of each value. */
    record Subtypes(String property, Map<String, Type> byName) implements TypeOutline {}

    /** The outline of a type of which nothing is known. */
    TypeOutline UNKNOWN = new Leaf(Object.class);
}
