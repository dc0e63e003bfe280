package dev.inlay.internal.network.peer;

import dev.inlay.app.NoResponseException;
import io.grpc.Metadata;
import io.grpc.Status;

/** A proxied call failed before any of its response was forwarded. */
final class ProxyCallException extends RuntimeException {

    private final transient Status status;
    private final transient Metadata trailers;

    ProxyCallException(Status status, Metadata trailers) {
        super(status.getCode() + ": " + status.getDescription(), status.getCause(), false, false);
        this.status = status;
        this.trailers = trailers;
    }

    Status status() {
        return status;
    }

    Metadata trailers() {
        return trailers;
    }

    /** Whether the connection failed, not the call itself. An application can itself respond with UNAVAILABLE. */
    boolean isConnectionFault() {
        return status.getCause() instanceof NoResponseException
                && GoStatus.toException(status).isConnectionFault();
    }

    /** Whether the call can be repeated without a retry policy. */
    boolean isRepeatable() {
        return GoStatus.toException(status).isRetryable();
    }
}
