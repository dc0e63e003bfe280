package dev.inlay.internal.actor.typed;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypedValue;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.schedule.JobData;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the arguments of a call as Dapr's SDKs send them: one argument is one JSON value, and {@code byte[]} is the body itself.
 * Several arguments are a JSON list, as in the SDK for JavaScript, which sends a single one in a list, too.
 */
final class Arguments {

    private static final byte[] NOTHING = {};

    private Arguments() {}

    /** @param types the declared types of the arguments */
    static byte[] write(@Nullable Object[] arguments, List<Type> types, JsonCodec codec) {
        if (arguments.length == 0 || (arguments.length == 1 && arguments[0] == null && types.get(0) == byte[].class)) {
            return NOTHING;
        } else if (arguments.length == 1) {
            return arguments[0] instanceof byte[] bytes ? bytes : write(arguments[0], types.get(0), codec);
        }
        List<byte[]> values = new ArrayList<>(arguments.length);
        for (int i = 0; i < arguments.length; i++) {
            values.add(write(arguments[i], types.get(i), codec));
        }
        return JsonText.list(values);
    }

    private static byte[] write(@Nullable Object value, Type type, JsonCodec codec) {
        return value instanceof TypedValue<?> ? TypedValue.encode(value, codec) : codec.encode(value, type);
    }

    /** Writes the data of a reminder or timer, with the type of the method's parameter if they have it. */
    static byte[] writeData(ActorMethod method, Object data, JsonCodec codec) {
        Type type = method.parameters().isEmpty()
                ? Object.class
                : method.parameters().get(0);
        if (type instanceof Class<?>) {
            return write(data, type, codec);
        }
        try {
            byte[] json = write(data, type, codec);
            codec.decode(json, type);
            return json;
        } catch (CodecException otherType) {
            // The compiler has not checked them: a list of maps can stand for a list of records.
            return TypedValue.encode(data, codec);
        }
    }

    /** @throws InlayException if the body does not match the parameters of the method */
    static @Nullable Object[] read(ActorMethod method, byte[] body, JsonCodec codec) {
        List<Type> parameters = method.parameters();
        @Nullable Object[] arguments = new Object[parameters.size()];
        try {
            if (arguments.length == 1) {
                arguments[0] = readSingle(body, parameters.get(0), codec);
            } else if (arguments.length > 1) {
                List<byte[]> values = JsonText.elements(body);
                if (values.size() != arguments.length) {
                    throw invalid(
                            method, "the list has " + values.size() + " values instead of " + arguments.length, null);
                }
                for (int i = 0; i < arguments.length; i++) {
                    arguments[i] = readEmbedded(values.get(i), parameters.get(i), codec);
                }
            }
        } catch (CodecException e) {
            throw invalid(method, String.valueOf(e.getMessage()), e);
        }
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] == null && parameters.get(i) instanceof Class<?> type && type.isPrimitive()) {
                throw invalid(method, "it is missing (expected: " + type + ")", null);
            }
        }
        return arguments;
    }

    /** Reads the data of a reminder or timer. */
    static @Nullable Object[] read(ActorMethod method, JobData data, JsonCodec codec) {
        byte[] json = method.parameters().isEmpty() ? NOTHING : ReminderData.toJson(data);
        return method.parameters().equals(List.of(byte[].class))
                ? new @Nullable Object[] {readEmbedded(json, byte[].class, codec)}
                : read(method, json, codec);
    }

    /** Within JSON, bytes are a string in Base64. For any other value, {@code byte[]} gets its JSON text. */
    private static @Nullable Object readEmbedded(byte[] json, Type type, JsonCodec codec) {
        if (type == byte[].class && json.length > 0 && (json[0] == '"' || json[0] == 'n')) {
            try {
                return codec.decode(json, type);
            } catch (CodecException notBase64) {
                return json;
            }
        }
        return read(json, type, codec);
    }

    private static @Nullable Object readSingle(byte[] body, Type type, JsonCodec codec) {
        try {
            return read(body, type, codec);
        } catch (CodecException e) {
            List<byte[]> values = body[0] == '[' ? JsonText.elements(body) : List.of();
            if (values.size() == 1) {
                return read(values.get(0), type, codec);
            }
            throw e;
        }
    }

    private static @Nullable Object read(byte[] json, Type type, JsonCodec codec) {
        if (type == byte[].class) {
            return json;
        }
        return json.length == 0 ? null : codec.decode(json, type);
    }

    private static InlayException invalid(ActorMethod method, String problem, @Nullable Throwable cause) {
        return new InlayException(
                CommonError.BAD_REQUEST,
                "the argument of the method " + method.name() + " is wrong: " + problem,
                cause);
    }
}
