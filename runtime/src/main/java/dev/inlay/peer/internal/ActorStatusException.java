package dev.inlay.peer.internal;

import io.grpc.Status;

/** A failure of one of the runtime's own actors that another instance receives with this gRPC code, and with the text of the cause. */
public final class ActorStatusException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final Status.Code code;

    public ActorStatusException(Status.Code code, Throwable cause) {
        super(cause.getMessage(), cause, false, false);
        this.code = code;
    }

    public Status status() {
        return code.toStatus().withDescription(getMessage());
    }
}
