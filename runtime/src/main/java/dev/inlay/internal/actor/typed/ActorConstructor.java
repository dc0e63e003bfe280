package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.StateKey;
import dev.inlay.internal.json.Supertypes;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;

/**
 * The constructor of an actor class.
 *
 * @param parameters its parameters
 * @param values the values of the state that it has, in the order of their parameters
 */
record ActorConstructor(Constructor<?> constructor, List<Parameter> parameters, List<StateType> values) {

    private static final Set<Class<?>> IMMUTABLE =
            Set.of(String.class, Boolean.class, Integer.class, Long.class, Double.class, BigDecimal.class, UUID.class);

    static ActorConstructor of(Class<?> type) {
        boolean isInner = type.isMemberClass() && !Modifier.isStatic(type.getModifiers());
        if (type.isInterface() || Modifier.isAbstract(type.getModifiers()) || isInner || type.isLocalClass()) {
            throw new InvalidActorException(
                    type,
                    "no object of it can be created (expected: a class that is neither abstract nor an inner class)");
        }
        List<Constructor<?>> constructors = new ArrayList<>();
        for (Constructor<?> constructor : type.getDeclaredConstructors()) {
            if (!constructor.isSynthetic()) {
                constructors.add(constructor);
            }
        }
        if (constructors.size() != 1) {
            throw new InvalidActorException(type, "it has " + constructors.size() + " constructors (expected: one)");
        }
        Constructor<?> constructor = constructors.get(0);
        constructor.setAccessible(true);
        List<Parameter> parameters = List.of(constructor.getParameters());
        return new ActorConstructor(constructor, parameters, values(type, parameters));
    }

    private static List<StateType> values(Class<?> type, List<Parameter> parameters) {
        List<StateType> values = new ArrayList<>();
        Set<String> keys = new HashSet<>();
        for (Parameter parameter : parameters) {
            if (parameter.getType() != ActorState.class) {
                continue;
            }
            StateKey annotation = parameter.getAnnotation(StateKey.class);
            String key = annotation == null ? StateKey.DEFAULT : annotation.value();
            if (!(parameter.getParameterizedType() instanceof ParameterizedType state)) {
                throw new InvalidActorException(
                        type, "its state has no type (expected: the type of the value, as ActorState<Cart>)");
            }
            if (!keys.add(key)) {
                throw new InvalidActorException(
                        type,
                        "it has two values with the key '" + key
                                + "' in its state (expected: @StateKey with another key on one of them)");
            }
            Type valueType = state.getActualTypeArguments()[0];
            values.add(new StateType(key, valueType, !isImmutable(valueType) && hasFieldForValues(type, parameters)));
        }
        return values;
    }

    /** A field with the type of a constructor parameter has what was injected. */
    private static boolean hasFieldForValues(Class<?> actor, List<Parameter> parameters) {
        return Supertypes.of(actor)
                .flatMap(owner -> Stream.of(owner.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && !isImmutable(field.getType()))
                .anyMatch(field -> parameters.stream()
                        .noneMatch(parameter -> parameter.getParameterizedType().equals(field.getGenericType())));
    }

    private static boolean isImmutable(Type type) {
        return type instanceof Class<?> plain
                && (plain.isPrimitive()
                        || plain.isEnum()
                        || IMMUTABLE.contains(plain)
                        || plain.getPackageName().equals("java.time"));
    }

    boolean takesContext() {
        return parameters.stream().anyMatch(parameter -> parameter.getType() == ActorContext.class);
    }

    List<Parameter> dependencies() {
        return parameters.stream()
                .filter(parameter ->
                        parameter.getType() != ActorState.class && parameter.getType() != ActorContext.class)
                .toList();
    }

    /**
     * Creates an object. Exceptions of the constructor are thrown unchanged.
     *
     * @param state in the order of {@link #values}
     */
    Object create(List<HeldValue> state, ActorContext context, ActorDependencies dependencies) {
        @Nullable Object[] arguments = new Object[parameters.size()];
        Iterator<HeldValue> values = state.iterator();
        for (int i = 0; i < arguments.length; i++) {
            Parameter parameter = parameters.get(i);
            if (parameter.getType() == ActorState.class) {
                arguments[i] = values.next();
            } else if (parameter.getType() == ActorContext.class) {
                arguments[i] = context;
            } else {
                arguments[i] = dependencies.resolve(parameter);
            }
        }
        try {
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw Exceptions.propagate(e.getTargetException());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(constructor + " cannot be called: " + e.getMessage(), e);
        }
    }
}
