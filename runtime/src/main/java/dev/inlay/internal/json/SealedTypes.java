package dev.inlay.internal.json;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the classes of a sealed type that has no type ids. A name can only select a permitted class, so JSON never loads another. */
public final class SealedTypes {

    /** Has the simple name of the class. It differs from Jackson's own properties, which an annotated field may add. */
    public static final String PROPERTY = "@subtype";

    private static final ClassValue<Boolean> NEEDS_NAME = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return !type.isEnum()
                    && !Supertypes.isOfJdk(type)
                    && isMember(type)
                    && Supertypes.of(type).noneMatch(each -> each.isAnnotationPresent(JsonTypeInfo.class));
        }
    };

    private SealedTypes() {}

    public static boolean isMember(Class<?> type) {
        return Supertypes.of(type).skip(1).anyMatch(Class::isSealed);
    }

    /** Whether a reader of one of its sealed supertypes has no type id to go by. */
    static boolean needsName(Class<?> type) {
        return NEEDS_NAME.get(type);
    }

    /** Null unless exactly one class has the name. */
    public static @Nullable Class<?> find(Class<?> sealed, @Nullable String name) {
        List<Class<?>> found = members(sealed)
                .filter(type -> !Modifier.isAbstract(type.getModifiers())
                        && type.getSimpleName().equals(name))
                .distinct()
                .toList();
        return found.size() == 1 ? found.get(0) : formerNames(sealed).get(name);
    }

    /** The names that {@code @JsonSubTypes} gives to permitted classes, which lets a class be renamed. */
    private static Map<String, Class<?>> formerNames(Class<?> sealed) {
        Map<String, Class<?>> names = new HashMap<>();
        Stream.concat(Supertypes.of(sealed), members(sealed))
                .flatMap(type -> Stream.ofNullable(type.getAnnotation(JsonSubTypes.class)))
                .flatMap(listed -> Stream.of(listed.value()))
                .filter(subtype -> members(sealed).anyMatch(subtype.value()::equals))
                .forEach(subtype -> Stream.concat(Stream.of(subtype.name()), Stream.of(subtype.names()))
                        .filter(name -> !name.isEmpty())
                        .forEach(name -> names.put(name, subtype.value())));
        return names;
    }

    /** A constant is written as its name alone. Null unless exactly one permitted enum has it. */
    public static @Nullable Class<?> findEnum(Class<?> sealed, String constant) {
        List<Class<?>> found = members(sealed)
                .filter(type -> type.isEnum()
                        && Stream.of(type.getEnumConstants())
                                .anyMatch(each -> ((Enum<?>) each).name().equals(constant)))
                .distinct()
                .toList();
        return found.size() == 1 ? found.get(0) : null;
    }

    /** The classes that a name can select. */
    public static Map<String, Type> byName(Class<?> sealed) {
        Map<String, Type> found = new HashMap<>(formerNames(sealed));
        members(sealed)
                .filter(type -> type.equals(find(sealed, type.getSimpleName())))
                .forEach(type -> found.put(type.getSimpleName(), type));
        return found;
    }

    private static Stream<Class<?>> members(Class<?> type) {
        return type.isSealed()
                ? Stream.concat(
                        Stream.of(type),
                        Stream.of(type.getPermittedSubclasses()).flatMap(SealedTypes::members))
                : Stream.of(type);
    }

    public static String expectation(Class<?> sealed) {
        return "expected: an object whose property " + PROPERTY + " names one class that " + sealed.getSimpleName()
                + " permits; cure for a renamed class: give " + sealed.getSimpleName()
                + " @JsonSubTypes(@JsonSubTypes.Type(value = NewName.class, name = \"OldName\"))";
    }
}
