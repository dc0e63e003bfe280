package dev.inlay.internal.network.invoke;

import dev.inlay.internal.resiliency.Outcomes;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerException;
import dev.inlay.resiliency.StatusCode;
import org.jspecify.annotations.Nullable;

/**
 * Tells resiliency policies which responses are failures: an HTTP status outside of 200 to 399, or a gRPC status other
 * than OK. Requests with a streamed body are never retried, because the body cannot be sent again; their failures still
 * count for circuit breakers.
 */
enum InvokeOutcomes implements Outcomes<InvokeResponse> {
    REPLAYABLE,
    STREAMING;

    private static final int MIN_SUCCESS = 200;
    private static final int MIN_ERROR = 400;

    @Override
    public @Nullable StatusCode failureOf(InvokeResponse response) {
        GrpcOutcome grpc = response.grpc();
        if (grpc != null) {
            return grpc.isOk() ? null : StatusCode.grpc(grpc.code());
        }
        boolean isSuccess = response.status() >= MIN_SUCCESS && response.status() < MIN_ERROR;
        return isSuccess ? null : StatusCode.http(response.status());
    }

    @Override
    public @Nullable StatusCode statusOf(Throwable error) {
        return error instanceof PeerException fault ? fault.statusCode() : null;
    }

    @Override
    public boolean isRetryable(Throwable error) {
        return this == REPLAYABLE;
    }

    @Override
    public void discard(InvokeResponse response) {
        response.body().release();
    }
}
