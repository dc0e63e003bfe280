package dev.inlay.spring.internal.job;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.JsonText;
import dev.inlay.job.JobContext;
import dev.inlay.spring.internal.method.BeanMethod;
import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.core.GenericTypeResolver;

/** The arguments of a background task, as a JSON array. Their types come from the method, never from what is stored. */
record TaskArguments(BeanMethod method, List<Type> types, JsonCodec json) {

    static TaskArguments of(AnnotatedJob job, JsonCodec json) {
        List<Type> types = job.method().parameters().stream()
                .map(type -> GenericTypeResolver.resolveType(type, job.beanClass()))
                .toList();
        if (types.stream().anyMatch(type -> type.getTypeName().matches(".*\\bjava\\.lang\\.Class\\b.*"))) {
            throw job.invalid(
                    "has a parameter with a Class, which stored data must not choose (cure: pass an enum or a name)");
        }
        if (types.contains(JobContext.class)) {
            throw job.invalid("has a parameter of the type JobContext (cure: call JobContext.current() in the method)");
        }
        return new TaskArguments(job.method(), types, json);
    }

    /** @throws IllegalArgumentException if the method would not get an argument as it is */
    byte[] write(@Nullable Object[] arguments) {
        List<byte[]> values = new ArrayList<>(types.size());
        for (int i = 0; i < types.size(); i++) {
            try {
                values.add(json.encode(arguments[i], types.get(i)));
            } catch (CodecException e) {
                throw new IllegalArgumentException(
                        "argument " + (i + 1) + " of " + method + " cannot be stored: " + e.getMessage(), e);
            }
        }
        return JsonText.list(values);
    }

    /** A parameter that the method has got since the task was stored is null or zero. */
    @Nullable Object[] read(byte[] data) {
        List<byte[]> values = data.length == 0 || types.isEmpty() ? List.of() : JsonText.elements(data);
        @Nullable Object[] arguments = new Object[types.size()];
        for (int i = 0; i < arguments.length; i++) {
            Object value = i < values.size() ? json.decode(values.get(i), types.get(i)) : null;
            arguments[i] = value == null ? zeroOf(types.get(i)) : value;
        }
        return arguments;
    }

    static @Nullable Object zeroOf(Type type) {
        return type instanceof Class<?> plain && plain.isPrimitive() && plain != void.class
                ? Array.get(Array.newInstance(plain, 1), 0)
                : null;
    }
}
