package dev.inlay.internal.actor.typed;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.internal.kotlin.Coroutines;
import dev.inlay.internal.kotlin.KotlinMethods;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * An interface for calls of actors.
 *
 * @param actorType the actor type that it calls by default
 * @param methods the abstract methods
 */
record ActorInterface(String actorType, Map<Method, Call> methods) {

    private static final @Nullable Object[] NO_ARGUMENTS = {};

    /** How the result of a method is returned. */
    private enum Style {
        MONO,
        FLUX,
        FUTURE,
        FLOW,
        SUSPENDING,
        OPTIONAL,
        VALUE
    }

    /**
     * A method.
     *
     * @param result the type of the result that the actor returns
     */
    record Call(String name, List<Type> parameters, Style style, Type result) {

        Call(Method method, Style style, Type result) {
            this(method.getName(), KotlinMethods.parameters(method), style, result);
        }
    }

    static ActorInterface of(Class<?> type) {
        if (!type.isInterface()) {
            throw new IllegalArgumentException(
                    type.getName() + " is a class (expected: an interface with the methods to call)");
        }
        Map<Method, Call> methods = new HashMap<>();
        Set<String> names = new HashSet<>();
        for (Method method : type.getMethods()) {
            if (!Modifier.isAbstract(method.getModifiers())) {
                continue;
            }
            if (!names.add(method.getName())) {
                throw new IllegalArgumentException(type.getName() + " has two methods with the name " + method.getName()
                        + " (expected: different names, because an actor gets only the name)");
            }
            methods.put(method, call(method));
        }
        Actor annotation = type.getAnnotation(Actor.class);
        return new ActorInterface(annotation == null ? type.getSimpleName() : annotation.value(), methods);
    }

    private static Call call(Method method) {
        Class<?> raw = method.getReturnType();
        Type returned = method.getGenericReturnType();
        String problem = KotlinMethods.problem(method);
        if (problem != null) {
            throw new IllegalArgumentException(method + " " + problem);
        } else if (KotlinMethods.isSuspending(method)) {
            return new Call(method, Style.SUSPENDING, KotlinMethods.result(method));
        } else if (KotlinMethods.isFlow(raw)) {
            return new Call(method, Style.FLOW, new Results.ListOf(argument(method, returned)));
        } else if (raw == CompletableFuture.class || raw == CompletionStage.class || raw == Future.class) {
            return new Call(method, Style.FUTURE, argument(method, returned));
        } else if (raw == Mono.class || raw == Optional.class) {
            return new Call(method, raw == Mono.class ? Style.MONO : Style.OPTIONAL, argument(method, returned));
        } else if (raw == Flux.class) {
            return new Call(method, Style.FLUX, new Results.ListOf(argument(method, returned)));
        } else if (Publisher.class.isAssignableFrom(raw) || Future.class.isAssignableFrom(raw)) {
            throw new IllegalArgumentException(method + " returns a " + raw.getSimpleName()
                    + " (expected: Mono, Flux, CompletableFuture or a value)");
        }
        return new Call(method, Style.VALUE, raw == void.class ? Void.class : returned);
    }

    private static Type argument(Method method, Type returned) {
        if (returned instanceof ParameterizedType generic) {
            return generic.getActualTypeArguments()[0];
        }
        throw new IllegalArgumentException(
                method + " does not say what it returns (expected: a type argument, as Mono<Cart>)");
    }

    /** Creates an object that calls an actor. */
    <T> T proxy(Class<T> type, ActorKey actor, DefaultActorClient client) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            Call call = methods.get(method);
            if (call != null) {
                return invoke(call, actor, client, arguments == null ? NO_ARGUMENTS : arguments);
            }
            return method.getDeclaringClass() == Object.class
                    ? invokeObjectMethod(type, actor, proxy, method, arguments)
                    : InvocationHandler.invokeDefault(proxy, method, arguments);
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object invoke(
            Call call, ActorKey actor, DefaultActorClient client, @Nullable Object[] arguments) {
        @Nullable Object[] sent = call.style() == Style.SUSPENDING ? Arrays.copyOf(arguments, arguments.length - 1) : arguments;
        Mono<Object> result = client.call(actor, call.name(), sent, call.parameters(), call.result());
        return switch (call.style()) {
            case MONO -> result;
            case FLUX -> result.flatMapIterable(values -> (List<?>) values);
            case FUTURE -> result.toFuture();
            case FLOW -> Coroutines.toFlow(result.flatMapIterable(values -> (List<?>) values));
            case SUSPENDING ->
                Coroutines.await(result, call.result() == Void.class, Objects.requireNonNull(arguments[sent.length]));
            case OPTIONAL -> Optional.ofNullable(DefaultActorClient.await(actor, result));
            case VALUE -> value(call, actor, DefaultActorClient.await(actor, result));
        };
    }

    private static @Nullable Object value(Call call, ActorKey actor, @Nullable Object result) {
        if (result == null && call.result() instanceof Class<?> type && type.isPrimitive()) {
            throw new IllegalStateException("the method " + call.name() + " of the actor " + actor
                    + " has returned nothing (expected: " + type + ")");
        }
        return result;
    }

    private static Object invokeObjectMethod(
            Class<?> type, ActorKey actor, Object proxy, Method method, @Nullable Object @Nullable [] arguments) {
        return switch (method.getName()) {
            case "equals" -> arguments != null && proxy == arguments[0];
            case "hashCode" -> System.identityHashCode(proxy);
            default -> type.getSimpleName() + "[" + actor + "]";
        };
    }
}
