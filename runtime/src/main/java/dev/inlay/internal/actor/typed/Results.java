package dev.inlay.internal.actor.typed;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.kotlin.KotlinMethods;
import dev.inlay.message.MessageHeaders;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;

/** Reads the results of actors that are written in any language. */
final class Results {

    /** The SDK for JavaScript sends this for a method without result. */
    private static final String UNDEFINED = "undefined";

    /** The content type of a result that is {@code byte[]}. */
    static final String BYTES = "application/octet-stream";

    private Results() {}

    /** The type {@code List<E>}. */
    record ListOf(Type element) implements ParameterizedType {

        @Override
        public Type[] getActualTypeArguments() {
            return new Type[] {element};
        }

        @Override
        public Type getRawType() {
            return List.class;
        }

        @Override
        public @Nullable Type getOwnerType() {
            return null;
        }
    }

    /** The declared type of what the caller of a method gets: the value of a {@code Mono} or future, a list for a {@code Flux}. */
    static Type declaredType(Method method) {
        Class<?> raw = method.getReturnType();
        Type returned = method.getGenericReturnType();
        boolean isFuture = CompletionStage.class.isAssignableFrom(raw) || Future.class.isAssignableFrom(raw);
        if (KotlinMethods.isSuspending(method)) {
            return KotlinMethods.result(method);
        } else if (!isFuture && !Publisher.class.isAssignableFrom(raw) && !KotlinMethods.isFlow(raw)) {
            return returned;
        }
        Type value = returned instanceof ParameterizedType generic ? generic.getActualTypeArguments()[0] : Object.class;
        return isFuture || Mono.class.isAssignableFrom(raw) ? value : new ListOf(value);
    }

    /** Like {@link #read(byte[], Type, JsonCodec)}, but the headers tell an empty {@code byte[]} from no result. */
    @SuppressWarnings("unchecked")
    static <T> @Nullable T read(byte[] body, MessageHeaders headers, Type type, JsonCodec codec) {
        return type == byte[].class && BYTES.equals(headers.first("content-type")) ? (T) body : read(body, type, codec);
    }

    /**
     * The result of a method; null if there is none.
     *
     * @throws CodecException if it cannot be read as this type
     */
    @SuppressWarnings("unchecked")
    static <T> @Nullable T read(byte[] body, Type type, JsonCodec codec) {
        if (body.length == 0) {
            return null;
        } else if (type == byte[].class) {
            return (T) body;
        }
        try {
            return codec.decode(body, type);
        } catch (CodecException e) {
            String text = new String(body, StandardCharsets.UTF_8);
            if (text.equals(UNDEFINED)) {
                return null;
            } else if (type == String.class && body[0] != '"') {
                // The SDK for JavaScript sends text without quotes.
                return (T) text;
            }
            throw e;
        }
    }
}
