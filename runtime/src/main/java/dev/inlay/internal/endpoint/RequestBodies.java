package dev.inlay.internal.endpoint;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.inlay.error.CommonError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.internal.memory.MemoryLimitException;
import dev.inlay.message.InvokeRequest;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Reads and parses the bodies of requests. */
public final class RequestBodies {

    /** Reads a JSON document. */
    public interface Reader<T> {
        T read(JsonParser json) throws IOException;
    }

    private RequestBodies() {}

    /**
     * Buffers a body. The stream itself limits the size.
     *
     * @param unreadable the error code if the body cannot be read; its text takes the reason
     */
    public static Mono<byte[]> bytes(InvokeRequest request, ErrorCode unreadable) {
        return request.body()
                .toBytes(Integer.MAX_VALUE)
                .onErrorMap(
                        error -> !(error instanceof MemoryLimitException),
                        error -> InlayException.of(unreadable, String.valueOf(error.getMessage())));
    }

    /**
     * Parses a body. Everything after the first value is ignored, as in Dapr.
     *
     * @param malformed the error code for invalid bodies; its text takes the reason
     */
    public static <T> T parse(byte[] body, ErrorCode malformed, Reader<T> reader) {
        try (JsonParser json = Json.parser(body)) {
            if (json.nextToken() == null) {
                throw InlayException.of(malformed, "EOF");
            }
            return reader.read(json);
        } catch (JsonProcessingException e) {
            throw malformed(malformed, e, e.getOriginalMessage());
        } catch (IOException e) {
            throw malformed(malformed, e, String.valueOf(e.getMessage()));
        }
    }

    /** Checks a body without a meaning as Dapr does, which accepts only an object or nothing. */
    public static void checkObject(byte[] body) {
        if (body.length > 0) {
            parse(body, CommonError.MALFORMED_REQUEST, json -> {
                if (json.currentToken() != JsonToken.START_OBJECT) {
                    throw unexpected(json, "the body", "an object");
                }
                return json.skipChildren().currentToken();
            });
        }
    }

    private static InlayException malformed(ErrorCode code, IOException cause, String reason) {
        return new InlayException(code, code.text(reason), cause);
    }

    /** The string at the parser's position; null for {@code null}. */
    public static @Nullable String string(JsonParser json, String field) throws IOException {
        return switch (json.currentToken()) {
            case VALUE_STRING -> json.getText();
            case VALUE_NULL -> null;
            default -> throw unexpected(json, field, "text");
        };
    }

    /** The object of strings at the parser's position; empty for {@code null}. */
    public static Map<String, String> strings(JsonParser json, String field) throws IOException {
        Map<String, String> strings = new HashMap<>();
        if (enter(json, field, JsonToken.START_OBJECT)) {
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String name = json.currentName();
                json.nextToken();
                strings.put(name, Objects.requireNonNullElse(string(json, field + "." + name), ""));
            }
        }
        return strings;
    }

    /** Whether an object or list starts at the parser's position; false for {@code null}. Fails for other values. */
    public static boolean enter(JsonParser json, String field, JsonToken start) throws IOException {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return false;
        }
        if (json.currentToken() != start) {
            throw unexpected(json, field, start == JsonToken.START_OBJECT ? "an object" : "a list");
        }
        return true;
    }

    public static JsonProcessingException unexpected(JsonParser json, String field, String expected) {
        return new UnexpectedValue(
                field + " is " + kindOf(json.currentToken()) + " (expected: " + expected + ")", json);
    }

    private static String kindOf(@Nullable JsonToken token) {
        if (token == null) {
            return "missing";
        }
        return switch (token) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "a list";
            case VALUE_STRING -> "text";
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> "a number";
            case VALUE_TRUE, VALUE_FALSE -> "a boolean";
            case VALUE_NULL -> "null";
            default -> "not a value";
        };
    }

    private static final class UnexpectedValue extends JsonProcessingException {
        UnexpectedValue(String message, JsonParser json) {
            super(message, json.currentTokenLocation());
        }
    }
}
