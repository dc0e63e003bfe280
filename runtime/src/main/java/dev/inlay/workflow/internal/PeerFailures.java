package dev.inlay.workflow.internal;

import dev.inlay.peer.PeerException;
import dev.inlay.peer.internal.ActorStatusException;
import dev.inlay.workflow.internal.core.Refusal;
import dev.inlay.workflow.internal.core.WorkflowException;
import io.grpc.Status;

/** Converts refusals to and from the gRPC codes that daprd sends and acts on. It recognizes all others by the end of their text. */
final class PeerFailures {

    private PeerFailures() {}

    /** The failure of a method, as another instance must see it. */
    static Throwable toPeer(String method, Throwable error) {
        if (!(error instanceof WorkflowException refused)) {
            return error;
        }
        boolean isRerun = method.equals(Protocol.FORK) || method.equals(Protocol.RERUN);
        Status.Code code =
                switch (refused.refusal()) {
                    // daprd repeats a call after this code only.
                    case RETRY -> Status.Code.UNAVAILABLE;
                    case INVALID ->
                        WorkflowAccess.isDenial(error) ? Status.Code.PERMISSION_DENIED : Status.Code.INVALID_ARGUMENT;
                    case NOT_FOUND -> isRerun ? Status.Code.NOT_FOUND : null;
                    case EXISTS -> isRerun ? Status.Code.ALREADY_EXISTS : null;
                    default -> null;
                };
        return code == null ? error : new ActorStatusException(code, error);
    }

    /** The refusal behind the failure of a call, if its code tells; otherwise the same failure. */
    static Throwable fromPeer(Throwable error) {
        if (!(error.getCause() instanceof PeerException peer)) {
            return error;
        }
        String text = String.valueOf(peer.description());
        String retry = String.valueOf(Refusal.RETRY.exception().getMessage());
        return switch (peer.toStatusException().getStatus().getCode()) {
            case UNAVAILABLE ->
                text.contains(retry) ? Refusal.RETRY.exception(text.substring(0, text.indexOf(retry)), error) : error;
            case PERMISSION_DENIED ->
                text.contains(WorkflowAccess.DENIED)
                        ? new WorkflowException(
                                Refusal.INVALID, text.substring(text.indexOf(WorkflowAccess.DENIED)), error)
                        : error;
            case INVALID_ARGUMENT -> new WorkflowException(Refusal.INVALID, text, error);
            case NOT_FOUND -> new WorkflowException(Refusal.NOT_FOUND, text, error);
            case ALREADY_EXISTS -> new WorkflowException(Refusal.EXISTS, text, error);
            default -> error;
        };
    }
}
