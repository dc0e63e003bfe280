package dev.inlay.internal.contract;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The JSON that a mapper reads as some type. It has no names of classes, so that renaming or moving a class changes nothing. Immutable. */
sealed interface Shape {

    Shape ANY = new Any();

    /** Equal to {@link #ANY}, and told from it by identity: the type has a shape here, but a limit was reached. */
    Shape CUT_OFF = new Any();

    /** Nothing is known of it, so it differs from no other shape. */
    record Any() implements Shape {}

    /** @param type the simple name of a primitive type or of a class of the JDK */
    record Scalar(String type) implements Shape {}

    /** @param aliases by the constants, as they are written */
    record Constants(Map<String, List<String>> aliases) implements Shape {

        boolean reads(String constant) {
            return aliases.containsKey(constant) || aliases.values().stream().anyMatch(each -> each.contains(constant));
        }
    }

    record ListOf(Shape element) implements Shape {}

    record MapOf(Shape key, Shape value) implements Shape {}

    /** @param property has the name of the subtype in each value */
    record Choice(String property, Map<String, Shape> subtypes) implements Shape {}

    /**
     * An object, or the parameters of a method.
     *
     * @param ignored the names whose values the application drops on purpose
     * @param rejectsUnknown whether another name fails the read
     * @param converts whether the application also makes it from values of other shapes
     */
    record Fields(List<Field> fields, Set<String> ignored, boolean rejectsUnknown, boolean converts) implements Shape {

        static final Fields NONE = of(List.of());

        static Fields of(List<Field> fields) {
            return new Fields(fields, Set.of(), false, false);
        }

        /** The field that gets the value which is stored under this name. */
        @Nullable Field readerOf(String name) {
            return fields.stream()
                    .filter(field -> field.name().equals(name))
                    .findFirst()
                    .or(() -> fields.stream()
                            .filter(field -> field.aliases().contains(name))
                            .findFirst())
                    .orElse(null);
        }

        List<String> names() {
            return fields.stream().map(Field::name).toList();
        }
    }

    /** @param isRequired whether the read fails without it */
    record Field(String name, List<String> aliases, Shape shape, boolean isRequired) {

        static Field of(String name, Shape shape) {
            return new Field(name, List.of(), shape, false);
        }
    }
}
