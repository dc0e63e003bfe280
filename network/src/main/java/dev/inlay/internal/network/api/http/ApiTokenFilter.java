package dev.inlay.internal.network.api.http;

import dev.inlay.internal.endpoint.Responses;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageFilter;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Rejects requests without the API token, except for health checks. Removes the token from the request. */
final class ApiTokenFilter implements MessageFilter {

    static final String HEADER = "dapr-api-token";

    private static final Set<String> HEALTH_CHECKS =
            Set.of("v1.0/healthz", "v1.0/healthz/", "v1.0/healthz/outbound", "v1.0/healthz/outbound/");
    private static final InvokeResponse UNAUTHORIZED = Responses.text(401, "invalid api token\n");

    private final byte[] token;

    ApiTokenFilter(String token) {
        this.token = token.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        String received = request.headers().first(HEADER);
        if (isHealthCheck(request)) {
            return next.apply(request);
        }
        if (!isValid(received)) {
            request.body().release();
            return Mono.just(UNAUTHORIZED);
        }
        return next.apply(
                request.withHeaders(request.headers().toBuilder().remove(HEADER).build()));
    }

    /** Whether a request is a health check, which needs no token. */
    static boolean isHealthCheck(InvokeRequest request) {
        return request.verb().equals("GET") && HEALTH_CHECKS.contains(request.method());
    }

    /** Compares in constant time. */
    private boolean isValid(@Nullable String received) {
        return received != null && MessageDigest.isEqual(token, received.getBytes(StandardCharsets.UTF_8));
    }
}
