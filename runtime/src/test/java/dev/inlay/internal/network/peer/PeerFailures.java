package dev.inlay.internal.network.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.peer.PeerException;
import io.grpc.Status;

/** Failures of calls to other instances, for the tests of other packages. */
public final class PeerFailures {

    private PeerFailures() {}

    public static PeerException connectionRefused() {
        return GoStatus.toException(
                Status.UNAVAILABLE.withCause(new NoResponseException("Connection refused", false, null)));
    }

    public static PeerException of(Status status) {
        return GoStatus.toException(status);
    }

    public static PeerException internal(String description) {
        return GoStatus.toException(Status.INTERNAL.withDescription(description));
    }
}
