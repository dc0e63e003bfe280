package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.internal.json.Supertypes;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A type such as {@code List<T>} in an inherited method, with the arguments that the subclass gives to its variables. */
public record InheritedType(ParameterizedType declared, List<Type> arguments) implements ParameterizedType {

    /** Returns the type itself if the class binds none of its variables. */
    static Type resolve(Type type, Class<?> owner) {
        if (type instanceof ParameterizedType generic) {
            List<Type> given = List.of(generic.getActualTypeArguments());
            List<Type> resolved =
                    given.stream().map(each -> resolve(each, owner)).toList();
            return resolved.equals(given) ? type : new InheritedType(generic, resolved);
        } else if (type instanceof WildcardType wildcard) {
            Type bound = resolve(wildcard.getUpperBounds()[0], owner);
            return bound.equals(wildcard.getUpperBounds()[0]) ? type : bound;
        } else if (type instanceof GenericArrayType array) {
            return resolve(array.getGenericComponentType(), owner) instanceof Class<?> element
                    ? element.arrayType()
                    : type;
        }
        return type instanceof TypeVariable<?> variable ? argumentFor(variable, owner) : type;
    }

    private static Type argumentFor(TypeVariable<?> variable, Class<?> owner) {
        int index =
                List.of(variable.getGenericDeclaration().getTypeParameters()).indexOf(variable);
        return Supertypes.of(owner)
                .flatMap(each -> Stream.concat(
                        Stream.ofNullable(each.getGenericSuperclass()), Stream.of(each.getGenericInterfaces())))
                .filter(ParameterizedType.class::isInstance)
                .map(ParameterizedType.class::cast)
                .filter(parent -> variable.getGenericDeclaration() instanceof Class<?> generic
                        && parent.getRawType().equals(generic))
                .findFirst()
                .map(parent -> resolve(parent.getActualTypeArguments()[index], owner))
                .orElse(variable);
    }

    @Override
    public Type[] getActualTypeArguments() {
        return arguments.toArray(Type[]::new);
    }

    @Override
    public Type getRawType() {
        return declared.getRawType();
    }

    @Override
    public @Nullable Type getOwnerType() {
        return declared.getOwnerType();
    }

    @Override
    public String toString() {
        return getRawType().getTypeName()
                + arguments.stream().map(Type::getTypeName).collect(Collectors.joining(", ", "<", ">"));
    }
}
