package dev.inlay.internal.json;

import com.fasterxml.jackson.annotation.JacksonAnnotationsInside;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonIgnoreType;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A field that a {@link ValueComparison} looks at.
 *
 * @param isExpected whether its value should arrive: it is neither a private cache, nor left out or converted on purpose
 */
record ValueField(Field field, @Nullable Method getter, boolean isExpected) {

    /** By simple names, because some have another package in each generation of Jackson. */
    private static final Set<String> CONVERSIONS = Set.of(
            "JacksonInject",
            "JsonBackReference",
            "JsonFilter",
            "JsonFormat",
            "JsonIdentityReference",
            "JsonIgnoreProperties",
            "JsonIncludeProperties",
            "JsonRawValue",
            "JsonSerialize",
            "JsonDeserialize",
            "Transient");

    private static final ClassValue<List<ValueField>> ALL = new ClassValue<>() {
        @Override
        protected List<ValueField> computeValue(Class<?> type) {
            List<Class<?>> owners = Supertypes.of(type)
                    .filter(each -> !ValueComparison.isOfJdk(each))
                    .toList();
            List<Method> methods = owners.stream()
                    .flatMap(owner -> Stream.of(owner.getDeclaredMethods()))
                    .toList();
            return owners.stream()
                    .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                    // Compilers and agents generate the names with a dollar sign.
                    .filter(field -> !Modifier.isStatic(field.getModifiers())
                            && !field.getName().contains("$")
                            && field.trySetAccessible())
                    .map(field -> describe(field, owners, methods))
                    .toList();
        }
    };

    static List<ValueField> allOf(Class<?> type) {
        return ALL.get(type);
    }

    @Nullable Object valueIn(Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError("the field " + field.getName() + " was accessible before", e);
        }
    }

    /** Whether it should arrive, and a mapper sees it whichever settings it has. */
    boolean isWritten() {
        return isExpected
                && (getter != null
                        || Modifier.isPublic(field.getModifiers())
                        || field.isAnnotationPresent(JsonProperty.class));
    }

    /** Whether it should arrive, but only a round trip shows that it does. */
    boolean isHidden() {
        return isExpected && !isWritten();
    }

    private static ValueField describe(Field field, List<Class<?>> owners, List<Method> methods) {
        String stem = stem(field.getName());
        List<Method> accessors = methods.stream()
                .filter(method -> stem(method.getName()).equals(stem))
                .toList();
        Method getter = accessors.stream()
                .filter(method -> method.getParameterCount() == 0
                        && Modifier.isPublic(method.getModifiers())
                        && (field.getDeclaringClass().isRecord()
                                ? method.getName().equals(field.getName())
                                : method.getName().matches("(get|is)\\p{Lu}.*")
                                        && method.getReturnType() == field.getType())
                        && method.trySetAccessible())
                .findFirst()
                .orElse(null);
        List<Annotation> annotations = Stream.<AnnotatedElement>concat(Stream.of(field), accessors.stream())
                .flatMap(member -> Stream.of(member.getAnnotations()))
                .toList();
        List<String> names = Stream.concat(
                        Stream.of(stem),
                        annotations.stream()
                                .filter(JsonProperty.class::isInstance)
                                .map(each -> stem(((JsonProperty) each).value())))
                .toList();
        int modifiers = field.getModifiers();
        boolean isCache = Modifier.isPrivate(modifiers)
                && !Modifier.isFinal(modifiers)
                && annotations.isEmpty()
                && (accessors.isEmpty()
                        ? stem.matches("hash|.*(hashcode|tostring|cache|memoi[sz]ed).*")
                        : stem.matches("hashcode|tostring"));
        boolean isLeftOut = Modifier.isTransient(modifiers)
                || annotations.stream().anyMatch(ValueField::converts)
                || owners.stream().anyMatch(owner -> leavesOut(owner, names))
                || Supertypes.of(field.getType()).anyMatch(type -> type.isAnnotationPresent(JsonIgnoreType.class));
        return new ValueField(field, getter, !isCache && !isLeftOut);
    }

    /** Is the same for a field, its accessors, and its property under each naming strategy. */
    static String stem(String name) {
        return name.replaceFirst("^(get|set|is)(Is)?(?=[\\p{Lu}_])", "")
                .replaceAll("[-_.]", "")
                .toLowerCase(Locale.ROOT);
    }

    private static boolean converts(Annotation annotation) {
        if (annotation instanceof JsonProperty property) {
            return property.access() == JsonProperty.Access.READ_ONLY
                    || property.access() == JsonProperty.Access.WRITE_ONLY;
        }
        return (annotation instanceof JsonIgnore ignore && ignore.value())
                || CONVERSIONS.contains(annotation.annotationType().getSimpleName())
                || annotation.annotationType().isAnnotationPresent(JacksonAnnotationsInside.class);
    }

    private static boolean leavesOut(Class<?> owner, List<String> names) {
        JsonIgnoreProperties ignored = owner.getAnnotation(JsonIgnoreProperties.class);
        JsonIncludeProperties included = owner.getAnnotation(JsonIncludeProperties.class);
        return (ignored != null
                        && Stream.of(ignored.value()).map(ValueField::stem).anyMatch(names::contains))
                || (included != null
                        && Stream.of(included.value()).map(ValueField::stem).noneMatch(names::contains));
    }
}
