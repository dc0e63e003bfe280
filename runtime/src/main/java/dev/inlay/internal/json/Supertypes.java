package dev.inlay.internal.json;

import java.util.stream.Stream;

/** The hierarchy of a class. */
public final class Supertypes {

    private Supertypes() {}

    /** The class itself, and all its superclasses and interfaces except {@code Object}. */
    public static Stream<Class<?>> of(Class<?> type) {
        Stream<Class<?>> direct =
                Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()));
        return type == Object.class
                ? Stream.empty()
                : Stream.concat(Stream.of(type), direct.flatMap(Supertypes::of)).distinct();
    }

    /** Whether the class comes with Java, so that no deployment changes it. */
    public static boolean isOfJdk(Class<?> type) {
        return isOfJdk(type.getName());
    }

    /** The same for a class that may no longer exist. */
    public static boolean isOfJdk(String className) {
        return className.startsWith("java.");
    }
}
