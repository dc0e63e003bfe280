package dev.inlay.internal.workflow.typed.declaration;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.call.ReturnStyle;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.internal.workflow.typed.Failures;
import dev.inlay.internal.workflow.typed.executor.RunCodec;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.Workflow;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A method whose arguments and result are stored as JSON. One argument is that value, as in Dapr's SDKs, and several are a list. An empty text
 * stands for none.
 *
 * @param result without the {@code Mono} or future around it
 */
public record Signature(Method method, List<Type> parameters, Type result, ReturnStyle style) {

    /** @param owner has or inherits the method */
    public static Signature of(Class<?> owner, Method method) {
        ReturnStyle style = ReturnStyle.of(method);
        Type result = switch (style) {
            case VALUE, FUTURE, FLOW -> method.getGenericReturnType();
            case SUSPENDING -> KotlinMethods.result(method);
            case PUBLISHER, STAGE ->
                method.getGenericReturnType() instanceof ParameterizedType generic
                        ? generic.getActualTypeArguments()[0]
                        : Object.class;
        };
        Signature signature = new Signature(
                method,
                KotlinMethods.parameters(method).stream()
                        .map(each -> resolve(each, owner))
                        .toList(),
                resolve(result, owner),
                style);
        String problem = signature.problem();
        if (problem != null) {
            throw new InvalidWorkflowException(owner, "its method " + method.getName() + " " + problem);
        }
        method.setAccessible(true);
        return signature;
    }

    /** A handler cannot have a bare type variable, because a method that overrides it would have another {@linkplain #keyOf key}. */
    private static Type resolve(Type type, Class<?> owner) {
        return type instanceof TypeVariable<?> && owner.isAnnotationPresent(Workflow.class)
                ? type
                : InheritedType.resolve(type, owner);
    }

    private @Nullable String problem() {
        Class<?> returned = method.getReturnType();
        if ((method.getModifiers() & (Modifier.FINAL | Modifier.STATIC | Modifier.PRIVATE)) != 0) {
            return "is final, static or private (expected: one that a proxy can override; in Kotlin, the compiler plugin kotlin-spring)";
        } else if (style != ReturnStyle.VALUE
                && style != ReturnStyle.SUSPENDING
                && !List.of(Mono.class, CompletableFuture.class, CompletionStage.class)
                        .contains(returned)) {
            return "returns a " + returned.getSimpleName()
                    + " (expected: one value, such as a list, or a Mono or CompletableFuture of one)";
        } else if (result instanceof TypeVariable<?> || parameters.stream().anyMatch(TypeVariable.class::isInstance)) {
            return "has a type variable (expected: types that JSON can be read as)";
        }
        return KotlinMethods.problem(method);
    }

    /** Is the same for a method and those that it overrides. */
    static String keyOf(Method method) {
        return method.getName() + Arrays.toString(method.getParameterTypes());
    }

    boolean hasTypesOf(Signature other) {
        return parameters.equals(other.parameters) && result.equals(other.result);
    }

    /** Spring calls the setters of a bean, with objects that are no data. */
    boolean isSetter() {
        return !hasResult() && method.getName().matches("set\\p{Lu}.*");
    }

    public boolean hasResult() {
        return result != void.class && result != Void.class;
    }

    /** @throws CodecException if one cannot be written */
    public String writeArguments(@Nullable Object @Nullable [] arguments, JsonCodec codec) {
        List<byte[]> values = new ArrayList<>(parameters.size());
        for (int i = 0; i < parameters.size(); i++) {
            values.add(codec.encode(Objects.requireNonNull(arguments)[i], parameters.get(i)));
        }
        return join(values);
    }

    static String join(List<byte[]> values) {
        return values.isEmpty()
                ? ""
                : new String(values.size() == 1 ? values.get(0) : JsonText.list(values), StandardCharsets.UTF_8);
    }

    /**
     * Those that are missing at the end are null, so a method of several parameters can get another one.
     *
     * @throws CodecException if they do not fit
     */
    public @Nullable Object[] readArguments(String json, JsonCodec codec) {
        byte[] bytes = json.getBytes(StandardCharsets.UTF_8);
        List<byte[]> values = parameters.size() > 1 && bytes.length > 0 ? JsonText.elements(bytes) : List.of(bytes);
        @Nullable Object[] arguments = new Object[parameters.size()];
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = read(i < values.size() ? values.get(i) : new byte[0], parameters.get(i), codec);
        }
        return arguments;
    }

    public String writeResult(@Nullable Object value, JsonCodec codec) {
        JsonCodec writer = codec instanceof RunCodec ofRun ? ofRun.forResult() : codec;
        return hasResult() ? new String(writer.encode(value, result), StandardCharsets.UTF_8) : "";
    }

    public @Nullable Object readResult(String json, JsonCodec codec) {
        return hasResult() ? read(json.getBytes(StandardCharsets.UTF_8), result, codec) : null;
    }

    private static @Nullable Object read(byte[] json, Type type, JsonCodec codec) {
        Object value = json.length == 0 ? null : codec.decode(json, type);
        if (value == null && type instanceof Class<?> plain && plain.isPrimitive()) {
            throw new CodecException("a value is missing (expected: " + type + ")", new NoSuchElementException());
        }
        return value;
    }

    /** What a proxy returns for a result that it has. */
    public @Nullable Object wrap(@Nullable Object value) {
        return switch (style) {
            case VALUE, FUTURE, FLOW, SUSPENDING -> value;
            case PUBLISHER -> Mono.justOrEmpty(value);
            case STAGE -> CompletableFuture.completedFuture(value);
        };
    }

    /** What a proxy returns that only records a call. */
    public @Nullable Object placeholder() {
        Class<?> returned = method.getReturnType();
        return returned.isPrimitive() && returned != void.class
                ? Array.get(Array.newInstance(returned, 1), 0)
                : wrap(null);
    }

    /** Throws what the method throws. */
    public @Nullable Object invoke(Object target, @Nullable Object[] arguments) throws Exception {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw Failures.thrownBy(e);
        }
    }
}
