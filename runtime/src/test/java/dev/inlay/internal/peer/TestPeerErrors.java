package dev.inlay.internal.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.peer.PeerException;

/** Failures of calls to other instances. */
public final class TestPeerErrors {

    private TestPeerErrors() {}

    public static PeerException connectionRefused() {
        return PeerErrors.of(
                GrpcStatus.UNAVAILABLE.number(), null, new NoResponseException("Connection refused", false, null));
    }

    public static PeerException internal(String description) {
        return PeerErrors.of(GrpcStatus.INTERNAL.number(), description, null);
    }
}
