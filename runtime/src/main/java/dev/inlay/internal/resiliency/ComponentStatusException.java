package dev.inlay.internal.resiliency;

import dev.inlay.resiliency.StatusCode;
import org.jspecify.annotations.Nullable;

/** The gRPC status with which a pluggable component has failed, as a cause of its error. Either list of {@code matching} applies to it. */
public final class ComponentStatusException extends RuntimeException {

    /** A chain of causes can be circular. */
    private static final int MAX_CAUSES = 8;

    private final int grpcCode;
    private final int httpCode;

    /** @param httpCode the equivalent of the gRPC status */
    public ComponentStatusException(int grpcCode, int httpCode, Throwable cause) {
        super(cause.getMessage(), cause, false, false);
        this.grpcCode = grpcCode;
        this.httpCode = httpCode;
    }

    /** The status of an error, in the protocol for which the settings have a list; null if the error has none. */
    static @Nullable StatusCode statusOf(Throwable error, Outcomes<?> outcomes, @Nullable RetrySettings settings) {
        Throwable cause = error;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            if (cause instanceof ComponentStatusException status) {
                StatusCode grpc = StatusCode.grpc(status.grpcCode);
                StatusCode http = StatusCode.http(status.httpCode);
                return settings != null && settings.hasListFor(http) && !settings.hasListFor(grpc) ? http : grpc;
            }
        }
        return outcomes.statusOf(error);
    }
}
