package dev.inlay.internal.workflow;

import dev.inlay.error.ActorError;
import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.internal.peer.ActorStatusException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.internal.workflow.core.WorkflowException;
import dev.inlay.peer.PeerException;
import java.util.stream.Stream;

/**
 * Converts refusals to and from the gRPC statuses of Dapr's protocol, in which most have no code of their own. This is the only place that
 * derives a refusal from a text, and only from the answer of another instance.
 */
final class PeerFailures {

    private static final String WRAPPER = ActorError.INVOKE.text("");

    private PeerFailures() {}

    /** The failure of a method, as another instance must see it. */
    static Throwable toPeer(String method, Throwable error) {
        if (!(error instanceof WorkflowException refused)) {
            // daprd looks only at the end of the text, and would take a failure of a store for a refusal.
            String text = ErrorMessages.of(error);
            return Refusal.of(error) == null
                            && Stream.of(Refusal.values()).map(Refusal::ending).anyMatch(text::endsWith)
                    ? toPeer(method, Refusal.RETRY.exception(text + ": ", error))
                    : error;
        }
        GrpcStatus code = switch (refused.refusal()) {
            // daprd repeats a call after this code only.
            case RETRY -> GrpcStatus.UNAVAILABLE;
            case INVALID -> GrpcStatus.INVALID_ARGUMENT;
            case DENIED -> GrpcStatus.PERMISSION_DENIED;
            case NOT_FOUND -> isRerun(method) ? GrpcStatus.NOT_FOUND : null;
            case EXISTS -> isRerun(method) ? GrpcStatus.ALREADY_EXISTS : null;
            default -> null;
        };
        return code == null ? error : new ActorStatusException(code, error);
    }

    /** The refusal with which another instance has answered a call of this actor; otherwise the same failure. */
    static Throwable fromPeer(String actorId, String method, Throwable error) {
        // The failure of a stream is not wrapped.
        if (!((error instanceof PeerException ? error : error.getCause()) instanceof PeerException peer)) {
            return error;
        }
        String text = String.valueOf(peer.description());
        String retry = Refusal.RETRY.ending();
        String denied = Refusal.DENIED.ending();
        return switch (peer.peerStatus()) {
            case UNAVAILABLE ->
                text.contains(retry) ? Refusal.RETRY.exception(text.substring(0, text.indexOf(retry)), error) : error;
            case PERMISSION_DENIED ->
                text.contains(denied)
                        ? new WorkflowException(Refusal.DENIED, text.substring(text.indexOf(denied)), error)
                        : error;
            case INVALID_ARGUMENT -> new WorkflowException(Refusal.INVALID, text, error);
            // daprd also passes on these two codes from its scheduler and from pluggable stores.
            case NOT_FOUND -> isRerun(method) ? new WorkflowException(Refusal.NOT_FOUND, text, error) : error;
            // A fork is sent to the source, and refused for the new id.
            case ALREADY_EXISTS ->
                text.contains(workflow(actorId))
                                || text.endsWith((method.equals(Protocol.FORK) ? "" : "workflow '" + actorId)
                                        + "' has already been created")
                        ? new WorkflowException(Refusal.EXISTS, text, error)
                        : error;
            case INTERNAL, UNKNOWN ->
                fromText(actorId, text.startsWith(WRAPPER) ? text.substring(WRAPPER.length()) : text, error);
            default -> error;
        };
    }

    /** The words of a refusal must be the whole last clause. Those of {@code EXISTS} are common, and must follow the workflow's id. */
    private static Throwable fromText(String actorId, String text, Throwable error) {
        for (Refusal refusal : Refusal.values()) {
            String before = refusal == Refusal.EXISTS ? workflow(actorId) + " " : ": ";
            if ((": " + text).endsWith(before + refusal.ending())) {
                return new WorkflowException(refusal, text, error);
            }
        }
        return error;
    }

    /** Whether daprd has answered that it does not have the method. */
    static boolean lacksMethod(String method, Throwable error) {
        return error.getCause() instanceof PeerException peer
                && String.valueOf(peer.description()).endsWith(Protocol.NO_SUCH_METHOD + ": " + method);
    }

    private static String workflow(String id) {
        return "workflow with ID '" + id + "'";
    }

    private static boolean isRerun(String method) {
        return method.equals(Protocol.FORK) || method.equals(Protocol.RERUN);
    }
}
