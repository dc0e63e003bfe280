package dev.inlay.internal.network.peer;

import dev.inlay.internal.peer.PeerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.peer.PeerException;
import io.grpc.Status;

/** Formats failed gRPC calls as Go's gRPC library does. Dapr's error texts contain this format. */
public final class GoStatus {

    private GoStatus() {}

    /** Formats the status, as {@code rpc error: code = PermissionDenied desc = identity does not match}. */
    public static String text(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        return PeerErrors.text(status.getCode().value(), reason(failure));
    }

    /** The first line of the description and the root cause, without the code. */
    public static String reason(Throwable failure) {
        Status status = Status.fromThrowable(failure);
        String description = description(status).lines().findFirst().orElse("");
        String cause = status.getCause() == null ? "" : ErrorMessages.of(ErrorMessages.rootCause(status.getCause()));
        return description.isEmpty() || cause.isEmpty() ? description + cause : description + ": " + cause;
    }

    static String description(Status status) {
        return status.getDescription() == null ? "" : status.getDescription();
    }

    /** The exception for a call of another instance that has ended with this status. */
    static PeerException toException(Status status) {
        return PeerErrors.of(status.getCode().value(), status.getDescription(), status.getCause());
    }

    /** The status that the other instance returned, for a caller that speaks gRPC, too. */
    public static Status of(PeerException failure) {
        return Status.fromCodeValue(failure.peerStatus().number())
                .withDescription(failure.description())
                .withCause(failure.getCause());
    }
}
