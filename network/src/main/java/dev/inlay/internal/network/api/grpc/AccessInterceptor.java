package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.endpoint.ApiRules;
import dev.inlay.internal.endpoint.ApiRules.Protocol;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Rejects calls without the API token and calls of disabled methods. Removes the token from the metadata. */
final class AccessInterceptor implements ServerInterceptor {

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("dapr-api-token", Metadata.ASCII_STRING_MARSHALLER);

    private final byte @Nullable [] token;
    private final ApiRules rules;
    private final Map<String, ApiGroup> groups;

    /**
     * @param token the required token; null or empty for none
     * @param groups the names of methods in rules, by their full names; other methods are always enabled
     */
    AccessInterceptor(@Nullable String token, ApiRules rules, Map<String, ApiGroup> groups) {
        this.token = token == null || token.isEmpty() ? null : token.getBytes(StandardCharsets.UTF_8);
        this.rules = rules;
        this.groups = groups;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (token != null) {
            String received = headers.get(TOKEN);
            if (received == null) {
                return reject(call, HttpStatusMapping.toException(401, "missing api token in request metadata"));
            } else if (!MessageDigest.isEqual(token, received.getBytes(StandardCharsets.UTF_8))) {
                return reject(call, HttpStatusMapping.toException(401, "authentication error: api token mismatch"));
            }
            headers.discardAll(TOKEN);
        }
        ApiGroup group = groups.get(call.getMethodDescriptor().getFullMethodName());
        return group == null || rules.allows(Protocol.GRPC, group.version(), group.name())
                ? next.startCall(call, headers)
                : reject(call, HttpStatusMapping.toException(501, "requested endpoint is not available"));
    }

    private static <Q> ServerCall.Listener<Q> reject(ServerCall<Q, ?> call, StatusRuntimeException error) {
        call.close(error.getStatus(), Objects.requireNonNullElseGet(error.getTrailers(), Metadata::new));
        return new ServerCall.Listener<>() {};
    }
}
