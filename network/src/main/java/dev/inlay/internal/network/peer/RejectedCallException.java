package dev.inlay.internal.network.peer;

import io.grpc.Status;

/** A call was rejected before it reached the application. Has no stack trace, because it becomes a response. */
final class RejectedCallException extends RuntimeException {

    private final transient Status status;

    RejectedCallException(Status status) {
        super(status.getDescription(), null, false, false);
        this.status = status;
    }

    Status status() {
        return status;
    }
}
