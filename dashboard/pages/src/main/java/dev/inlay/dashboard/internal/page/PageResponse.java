package dev.inlay.dashboard.internal.page;

import dev.inlay.message.MessageHeaders;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/**
 * A response, apart from the server that sends it.
 *
 * @param body to be sent in UTF-8
 * @param updates follow the body until the browser leaves; null for none. A dashboard inside an application never has any
 */
public record PageResponse(
        int status,
        MessageHeaders headers,
        String body,
        @Nullable Flux<String> updates) {

    static final String JSON = "application/json";

    /** Allows no script, style or address but our own. */
    private static final String CONTENT_SECURITY_POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    static PageResponse of(int status, String type, String body) {
        MessageHeaders headers = MessageHeaders.builder()
                .set("Content-Type", type)
                .set("Content-Security-Policy", CONTENT_SECURITY_POLICY)
                .set("X-Content-Type-Options", "nosniff")
                .set("Referrer-Policy", "same-origin")
                .set("Cache-Control", "no-store")
                .build();
        return new PageResponse(status, headers, body, null);
    }

    public static PageResponse redirect(String location) {
        return of(303, "text/plain", "").with("Location", location);
    }

    PageResponse with(String header, String value) {
        return new PageResponse(status, headers.toBuilder().set(header, value).build(), body, updates);
    }

    /** @param cookie the value of {@code Set-Cookie}; null for none */
    PageResponse withCookie(@Nullable String cookie) {
        return cookie == null
                ? this
                : new PageResponse(
                        status, headers.toBuilder().add("Set-Cookie", cookie).build(), body, updates);
    }

    /** Passes each name with each of its values. */
    public void forEachHeader(BiConsumer<String, String> action) {
        headers.forEach((name, values) -> values.forEach(value -> action.accept(name, value)));
    }

    PageResponse followedBy(Flux<String> events) {
        return new PageResponse(status, headers, body, events);
    }
}
