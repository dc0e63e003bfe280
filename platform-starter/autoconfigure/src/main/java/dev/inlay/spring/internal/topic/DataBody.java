package dev.inlay.spring.internal.topic;

import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.support.ContentType;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import java.lang.reflect.Type;
import java.util.List;

/**
 * The data of an event as the body, and its attributes as headers such as {@code ce-id}.
 *
 * @param consumes the content types that the mapping names
 * @param takesObject whether the body is converted to something else than bytes or text
 */
record DataBody(List<String> consumes, boolean takesObject) implements EndpointBody {

    /** What raw payloads have, and what clients send if they are not told a type. */
    private static final List<String> DEFAULT_TYPES =
            List.of(ContentType.BYTES.mediaType(), ContentType.TEXT.mediaType(), "application/x-www-form-urlencoded");

    @Override
    public Type dataType() {
        return byte[].class;
    }

    @Override
    public byte[] write(CloudEvent<?> event, MessageHeaders.Builder headers) {
        byte[] data = event.data() instanceof byte[] bytes ? bytes : new byte[0];
        event.extensions().forEach((name, value) -> headers.set("ce-" + name, value.toString()));
        String declared = String.valueOf(event.extensions().getOrDefault("datacontenttype", "application/json"));
        headers.set("content-type", contentType(declared, data))
                .set("ce-specversion", "1.0")
                .set("ce-id", event.id())
                .set("ce-source", event.source())
                .set("ce-type", event.type());
        if (event.time() != null) {
            headers.set("ce-time", event.time().toString());
        }
        if (event.subject() != null) {
            headers.set("ce-subject", event.subject());
        }
        return data;
    }

    /** A default type says nothing about the data, so it is replaced where the endpoint would respond with 415. */
    private String contentType(String declared, byte[] data) {
        ContentType type = ContentType.of(declared);
        if (!DEFAULT_TYPES.contains(type.mediaType()) || consumes.stream().anyMatch(each -> accepts(each, type))) {
            return declared;
        }
        String charset = type.charset().isEmpty() ? "" : ";charset=" + type.charset();
        if (consumes.isEmpty()) {
            return takesObject && JsonText.isDocument(data) ? ContentType.JSON.mediaType() + charset : declared;
        }
        return type.is(ContentType.BYTES) || JsonText.isDocument(data) ? consumes.get(0) + charset : declared;
    }

    /** Patterns are left to the web framework. */
    private static boolean accepts(String consumed, ContentType type) {
        return consumed.contains("*")
                || consumed.startsWith("!")
                || ContentType.of(consumed).is(type);
    }
}
