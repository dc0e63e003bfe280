package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ReadOnly;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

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
        String qualifiedName,
        Method declared,
        MethodHandle handle,
        List<Type> parameters,
        Type result,
        ReturnStyle style,
        boolean isReadOnly,
        boolean isPrivate) {

    private static final MethodType GENERIC = MethodType.methodType(Object.class, Object.class, Object[].class);

    /** @param type the class of the actor, after which Spring names the transaction of an inherited method, too */
    static ActorMethod of(Class<?> type, Method method) {
        String problem = KotlinMethods.problem(method);
        if (problem != null) {
            throw new InvalidActorException(
                    method.getDeclaringClass(), "its method " + method.getName() + " " + problem);
        }
        try {
            method.setAccessible(true);
            MethodHandle handle = MethodHandles.lookup().unreflect(method);
            return new ActorMethod(
                    KotlinMethods.name(method),
                    type.getSimpleName() + "." + KotlinMethods.name(method),
                    method,
                    handle.asSpreader(Object[].class, method.getParameterCount())
                            .asType(GENERIC),
                    KotlinMethods.parameters(method),
                    Results.declaredType(method),
                    ReturnStyle.of(method),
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
        return style.isReactive();
    }

    /** Calls the method on this thread. Returns its result in its {@link #style}. */
    @Nullable Object invoke(Object actor, @Nullable Object[] arguments) throws Throwable {
        return (Object) handle.invokeExact(actor, arguments);
    }
}
