package dev.inlay.spring.internal.message;

import dev.inlay.message.MessageHeaders;
import org.springframework.http.HttpHeaders;

/** Converts headers between the types of Spring and of the runtime. */
public final class HeaderConverter {

    private HeaderConverter() {}

    /** Converts all headers except {@code Content-Length}, which follows from the body of the message. */
    public static MessageHeaders toMessageHeaders(HttpHeaders headers) {
        MessageHeaders.Builder converted = MessageHeaders.builder();
        headers.forEach((name, values) -> {
            if (!name.equalsIgnoreCase(HttpHeaders.CONTENT_LENGTH)) {
                values.forEach(value -> converted.add(name, value));
            }
        });
        return converted.build();
    }

    /** Converts all headers to a new, mutable instance. */
    public static HttpHeaders toHttpHeaders(MessageHeaders headers) {
        HttpHeaders converted = new HttpHeaders();
        headers.forEach((name, values) -> values.forEach(value -> converted.add(name, value)));
        return converted;
    }
}
