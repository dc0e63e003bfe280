package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.codec.JsonCodec;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the types in a signature that no JSON can be read as. The mapper decides that, with all its modules and annotations: it gets a document
 * with an empty object in the place of each doubtful type.
 */
final class SignatureCheck {

    private final JsonCodec codec;
    private final Type root;
    private final Set<Class<?>> records = new HashSet<>();
    private final List<String> problems = new ArrayList<>();

    private SignatureCheck(JsonCodec codec, Type root) {
        this.codec = codec;
        this.root = root;
    }

    /** @param isLocal false if another application reads the arguments */
    static Stream<String> problems(Signature signature, boolean isLocal, JsonCodec codec) {
        return Stream.concat(isLocal ? signature.parameters().stream() : Stream.empty(), Stream.of(signature.result()))
                .flatMap(type -> {
                    SignatureCheck check = new SignatureCheck(codec, type);
                    check.visit(type, "%s");
                    return check.problems.stream().limit(1);
                })
                .distinct()
                .map(problem -> "its method " + signature.method().getName() + " " + problem);
    }

    /** @param document of the root type, with {@code %s} in the place of this type */
    private void visit(Type type, String document) {
        if (type instanceof TypeVariable<?> variable) {
            if (records.stream()
                            .noneMatch(each ->
                                    List.<Type>of(each.getTypeParameters()).contains(variable))
                    && variable.getBounds()[0].equals(Object.class)) {
                problems.add("has the type variable " + variable + " in " + root.getTypeName()
                        + ", whose objects would arrive as maps (expected: a class in its place)");
            }
        } else if (type instanceof WildcardType wildcard) {
            visit(wildcard.getUpperBounds()[0], document);
        } else if (type instanceof GenericArrayType array) {
            visit(array.getGenericComponentType(), document.replace("%s", "[%s]"));
        } else if (type instanceof ParameterizedType generic) {
            visitClass((Class<?>) generic.getRawType(), generic.getActualTypeArguments(), document);
        } else if (type instanceof Class<?> plain) {
            visitClass(plain, new Type[0], document);
        }
    }

    private void visitClass(Class<?> type, Type[] arguments, String document) {
        if (type.isArray()) {
            visit(type.getComponentType(), document.replace("%s", "[%s]"));
        } else if (Collection.class.isAssignableFrom(type) && arguments.length == 1) {
            visit(arguments[0], document.replace("%s", "[%s]"));
        } else if (type == Optional.class && arguments.length == 1) {
            visit(arguments[0], document);
        } else if (Map.class.isAssignableFrom(type) && arguments.length == 2) {
            probe(type, document);
            visit(arguments[1], document.replace("%s", "{\"1\":%s}"));
        } else if (type.isRecord()) {
            if (records.add(type)) {
                for (RecordComponent component : type.getRecordComponents()) {
                    visit(component.getGenericType(), document.replace("%s", "{\"" + component.getName() + "\":%s}"));
                }
            }
        } else if (isDoubtful(type)) {
            probe(type, document);
        }
    }

    private static boolean isDoubtful(Class<?> type) {
        if (type.isPrimitive() || type.isEnum()) {
            return false;
        }
        return Modifier.isAbstract(type.getModifiers())
                || (!type.getName().startsWith("java.")
                        && Stream.of(type.getDeclaredConstructors()).allMatch(each -> each.getParameterCount() > 0));
    }

    private void probe(Class<?> type, String document) {
        try {
            codec.decode(document.replace("%s", "{}").getBytes(StandardCharsets.UTF_8), root);
        } catch (RuntimeException e) {
            // A codec with two mappers adds the failure of the second.
            if (blamesType(e) && Stream.of(e.getSuppressed()).allMatch(SignatureCheck::blamesType)) {
                problems.add(
                        "has the type " + root.getTypeName() + ", but JSON cannot be read as this "
                                + type.getSimpleName()
                                + " (expected: a record, a sealed type within one application, a class with a constructor that Jackson can use or with @JsonTypeInfo, or a map with simple keys)");
            }
        }
    }

    /** Both generations of Jackson have this name for a fault of the class, as opposed to one of the document. */
    private static boolean blamesType(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause != null && cause.getClass().getSimpleName().equals("InvalidDefinitionException");
    }
}
