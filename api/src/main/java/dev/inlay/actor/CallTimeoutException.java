package dev.inlay.actor;

import dev.inlay.error.ActorError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.peer.PeerException;
import dev.inlay.resiliency.OperationTimeoutException;
import dev.inlay.resiliency.StatusCode;

/** A resiliency policy has ended the call of an actor. As in Dapr, only its gRPC status differs from that of other failures. */
public final class CallTimeoutException extends InlayException {

    private static final long serialVersionUID = 1;

    private static final StatusCode DEADLINE_EXCEEDED = StatusCode.grpc(4);

    /**
     * The exception for a call that has failed with this error.
     *
     * @param error the failure of a call
     * @return the exception for the caller
     */
    public static InlayException orOtherFailure(Throwable error) {
        String text = ActorError.INVOKE.text(ErrorMessages.of(error));
        boolean isTimeout = error instanceof OperationTimeoutException
                || (error instanceof PeerException peer && peer.statusCode().equals(DEADLINE_EXCEEDED));
        return isTimeout ? new CallTimeoutException(text, error) : new InlayException(ActorError.INVOKE, text, error);
    }

    private CallTimeoutException(String text, Throwable cause) {
        super(ActorError.INVOKE, ActorError.INVOKE.httpStatus(), ErrorCode.GrpcStatus.DEADLINE_EXCEEDED, text, cause);
    }
}
