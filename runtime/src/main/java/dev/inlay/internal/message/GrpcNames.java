package dev.inlay.internal.message;

import dev.inlay.message.MessageHeaders;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Converts names of gRPC metadata into names of HTTP headers, by Dapr's rules. */
public final class GrpcNames {

    private GrpcNames() {}

    /**
     * The HTTP name: {@code :authority} becomes {@code dapr-authority}, {@code grpc-timeout} becomes {@code
     * dapr-grpc-timeout}. Null for binary metadata ({@code …-bin}), which HTTP does not support.
     */
    public static @Nullable String toHttp(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (lower.endsWith("-bin")) {
            return null;
        }
        if (lower.startsWith(":")) {
            return "dapr-" + lower.substring(1);
        }
        return lower.startsWith("grpc-") ? "dapr-" + lower : name;
    }

    /** Renames all headers and removes binary ones. */
    public static MessageHeaders toHttp(MessageHeaders headers) {
        MessageHeaders.Builder renamed = MessageHeaders.builder();
        headers.forEach((name, values) -> {
            String httpName = toHttp(name);
            if (httpName != null) {
                values.forEach(value -> renamed.add(httpName, value));
            }
        });
        return renamed.build();
    }
}
