package dev.inlay.peer;

import dev.inlay.app.NoResponseException;
import io.grpc.Status;

/** Failures of calls to other instances, for the tests of other packages. */
public final class PeerFailures {

    private PeerFailures() {}

    public static PeerException connectionRefused() {
        return PeerException.of(
                Status.UNAVAILABLE.withCause(new NoResponseException("Connection refused", false, null)));
    }

    public static PeerException of(Status status) {
        return PeerException.of(status);
    }

    public static PeerException internal(String description) {
        return PeerException.of(Status.INTERNAL.withDescription(description));
    }
}
