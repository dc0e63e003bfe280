package dev.inlay.actor.typed;

import dev.inlay.actor.ReadOnly;
import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;

/**
 * A method of an actor class, prepared for calls.
 *
 * @param handle takes the object and its arguments as an array, and returns an object
 * @param parameters the types of its parameters
 * @param result the declared type of what its caller gets
 * @param style how it returns its result
 * @param isReadOnly whether it changes nothing
 * @param isPrivate whether proxies of the object, as those for transactions, do not have it
 */
record ActorMethod(
        String name,
        Method declared,
        MethodHandle handle,
        List<Type> parameters,
        Type result,
        Style style,
        boolean isReadOnly,
        boolean isPrivate) {

    private static final MethodType GENERIC = MethodType.methodType(Object.class, Object.class, Object[].class);

    /** How a method returns its result. */
    enum Style {
        VALUE,
        /** As a {@link CompletionStage}. */
        STAGE,
        /** As a {@link Future} that is no stage. */
        FUTURE,
        PUBLISHER,
        /** As Kotlin's {@code Flow}. */
        FLOW,
        /** It is a suspending function of Kotlin. */
        SUSPENDING;

        static Style of(Method method) {
            Class<?> type = method.getReturnType();
            if (KotlinMethods.isSuspending(method)) {
                return SUSPENDING;
            } else if (KotlinMethods.isFlow(type)) {
                return FLOW;
            } else if (Publisher.class.isAssignableFrom(type)) {
                return PUBLISHER;
            } else if (CompletionStage.class.isAssignableFrom(type)) {
                return STAGE;
            }
            return Future.class.isAssignableFrom(type) ? FUTURE : VALUE;
        }
    }

    static ActorMethod of(Method method) {
        String problem = KotlinMethods.problem(method);
        if (problem != null) {
            throw new InvalidActorException(
                    method.getDeclaringClass(), "its method " + method.getName() + " " + problem);
        }
        try {
            method.setAccessible(true);
            MethodHandle handle = MethodHandles.lookup().unreflect(method);
            return new ActorMethod(
                    method.getName(),
                    method,
                    handle.asSpreader(Object[].class, method.getParameterCount())
                            .asType(GENERIC),
                    KotlinMethods.parameters(method),
                    Results.declaredType(method),
                    Style.of(method),
                    method.isAnnotationPresent(ReadOnly.class),
                    Modifier.isPrivate(method.getModifiers()));
        } catch (IllegalAccessException | RuntimeException e) {
            throw new InvalidActorException(
                    method.getDeclaringClass(),
                    "its method " + method.getName() + " cannot be called: " + e.getMessage());
        }
    }

    /** Whether it must not block. */
    boolean isReactive() {
        return style == Style.PUBLISHER || style == Style.FLOW || style == Style.SUSPENDING;
    }

    /** Calls the method on this thread. Returns its result in its {@link #style}. */
    @Nullable Object invoke(Object actor, @Nullable Object[] arguments) throws Throwable {
        return (Object) handle.invokeExact(actor, arguments);
    }
}
