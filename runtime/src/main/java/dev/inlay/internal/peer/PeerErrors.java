package dev.inlay.internal.peer;

import dev.inlay.app.NoResponseException;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.peer.PeerException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates each {@link PeerException}, with a message in the format of Go's gRPC library, which Dapr's error texts contain. */
public final class PeerErrors {

    private PeerErrors() {}

    /** @param code that of a gRPC status */
    public static PeerException of(int code, @Nullable String description, @Nullable Throwable cause) {
        PeerException reported = create(status(code), description, cause);
        if (!reported.isConnectionFault() || cause instanceof NoResponseException) {
            return reported;
        }
        // A proxy between the instances has responded, such as a service mesh.
        NoResponseException failure = new NoResponseException(Objects.requireNonNullElse(description, ""), true, cause);
        return create(reported.peerStatus(), failure.getMessage(), failure);
    }

    /** A call without gRPC has got no response. */
    static PeerException unanswered(NoResponseException failure) {
        return create(GrpcStatus.UNAVAILABLE, failure.getMessage(), failure);
    }

    /** This instance could not get ready for calls, so nothing was sent. */
    public static Throwable notStarted(Throwable cause) {
        return unanswered(new NoResponseException(
                "this instance cannot connect to others now: " + ErrorMessages.of(cause), false, cause));
    }

    /** The other instance violated the protocol. */
    public static PeerException protocol(ProtocolViolationException violation) {
        return create(GrpcStatus.INTERNAL, violation.getMessage(), violation);
    }

    public static String text(int code, String description) {
        return "rpc error: code = " + GrpcOutcome.name(code) + " desc = " + description;
    }

    private static GrpcStatus status(int code) {
        return Stream.of(GrpcStatus.values())
                .filter(each -> each.number() == code)
                .findFirst()
                .orElse(GrpcStatus.UNKNOWN);
    }

    private static PeerException create(GrpcStatus status, @Nullable String description, @Nullable Throwable cause) {
        return new PeerException(
                text(status.number(), Objects.requireNonNullElse(description, "")), status, description, cause);
    }
}
