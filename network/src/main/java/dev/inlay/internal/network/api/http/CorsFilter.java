package dev.inlay.internal.network.api.http;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageFilter;
import dev.inlay.message.MessageHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Adds CORS headers to responses and answers preflight requests. As in Dapr, all headers and the common verbs are
 * allowed, but no credentials.
 *
 * @see <a href="https://fetch.spec.whatwg.org/#http-cors-protocol">CORS protocol</a>
 */
final class CorsFilter implements MessageFilter {

    private static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";
    private static final Set<String> VERBS = Set.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");

    private final Origins origins;

    CorsFilter(Origins origins) {
        this.origins = origins;
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        if (isPreflight(request)) {
            request.body().release();
            return Mono.just(preflight(request.headers()));
        }
        String allowed = VERBS.contains(request.verb()) ? allowed(request.headers()) : null;
        return next.apply(request).map(response -> withCorsHeaders(response, allowed));
    }

    /** Whether this is a CORS preflight request. */
    static boolean isPreflight(InvokeRequest request) {
        return request.verb().equals("OPTIONS")
                && !requestedVerb(request.headers()).isEmpty();
    }

    private static String requestedVerb(MessageHeaders headers) {
        String verb = headers.first("Access-Control-Request-Method");
        return verb == null ? "" : verb.toUpperCase(Locale.ROOT);
    }

    private static InvokeResponse withCorsHeaders(InvokeResponse response, @Nullable String allowed) {
        MessageHeaders.Builder headers = response.headers().toBuilder().add("Vary", "Origin");
        if (allowed != null) {
            headers.set(ALLOW_ORIGIN, allowed);
        }
        return new InvokeResponse(response.status(), headers.build(), response.body());
    }

    private InvokeResponse preflight(MessageHeaders requestHeaders) {
        String verb = requestedVerb(requestHeaders);
        MessageHeaders.Builder headers = MessageHeaders.builder()
                .add("Vary", "Origin")
                .add("Vary", "Access-Control-Request-Method")
                .add("Vary", "Access-Control-Request-Headers");
        String allowed = allowed(requestHeaders);
        if (allowed != null && VERBS.contains(verb)) {
            headers.set(ALLOW_ORIGIN, allowed).set("Access-Control-Allow-Methods", verb);
            String names = names(requestHeaders.first("Access-Control-Request-Headers"));
            if (!names.isEmpty()) {
                headers.set("Access-Control-Allow-Headers", names);
            }
        }
        return new InvokeResponse(200, headers.build(), MessageBody.empty());
    }

    /** The value of {@code Access-Control-Allow-Origin}; null if the origin is not allowed. */
    private @Nullable String allowed(MessageHeaders headers) {
        String origin = headers.first("Origin");
        if (origin == null || origin.isEmpty()) {
            return null;
        }
        if (origins.any()) {
            return "*";
        }
        return origins.allows(origin) ? origin : null;
    }

    /** The header names in a list, in Go's spelling. Any character that is not allowed in a name is a separator. */
    private static String names(@Nullable String list) {
        if (list == null) {
            return "";
        }
        List<String> names = new ArrayList<>();
        for (String name : list.split("[^A-Za-z0-9_.-]+")) {
            if (!name.isEmpty()) {
                names.add(canonical(name));
            }
        }
        return names.stream().collect(Collectors.joining(", "));
    }

    private static String canonical(String name) {
        StringBuilder canonical = new StringBuilder(name.length());
        boolean first = true;
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            canonical.append(first ? Character.toUpperCase(c) : Character.toLowerCase(c));
            first = c == '-';
        }
        return canonical.toString();
    }
}
