package dev.inlay.internal.binding;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * What the caller of a binding has passed. Callers of Dapr's API write bytes as base64 or as a JSON string, whereas a bean
 * passes them as they are.
 */
public enum DataOrigin {

    /** Text from a bean, also a value whose JSON is a string. */
    TEXT,

    /** Anything from the HTTP API. */
    HTTP,

    /** A call without a mark, such as one of the gRPC API: text, or bytes that the caller has encoded. */
    UNKNOWN,

    /** The {@code byte[]} of a bean. */
    BYTES,

    /** Another value of a bean, as JSON. */
    JSON,

    /** An event that the runtime passes on, and that must stay as it is. */
    VERBATIM;

    /** The origin of a bean's value, which has been encoded as these data. */
    public static DataOrigin of(@Nullable Object value, byte[] data) {
        if (value instanceof byte[]) {
            return BYTES;
        }
        return value instanceof CharSequence || data.length == 0 || data[0] == '"' ? TEXT : JSON;
    }

    /** Whether quotes around the data are those of a JSON string, and not content. */
    public boolean mayBeQuoted() {
        return this == TEXT || isOfApi();
    }

    /** Whether the caller may expect what Dapr does. */
    public boolean isOfApi() {
        return this == HTTP || this == UNKNOWN;
    }

    /** Whether the data are known to be text in UTF-8, so that a binding may write them in another charset. */
    public boolean isUtf8() {
        return this == TEXT || this == HTTP || this == JSON;
    }

    /** Marks the call of a binding. */
    public <T> Mono<T> mark(Mono<T> call) {
        return call.contextWrite(context -> context.put(DataOrigin.class, this));
    }

    /** Runs the work of a binding with the mark of its call. */
    public static <T> Mono<T> ask(Function<DataOrigin, Mono<T>> work) {
        return Mono.deferContextual(context ->
                work.apply(context.<DataOrigin>getOrEmpty(DataOrigin.class).orElse(UNKNOWN)));
    }
}
