package dev.inlay.actor;

import dev.inlay.error.ActorError;
import dev.inlay.error.ErrorCode;
import dev.inlay.error.InlayException;

/** A resiliency policy has ended the call of an actor. As in Dapr, only its gRPC status differs from that of other failures. */
final class CallTimeoutException extends InlayException {

    private static final long serialVersionUID = 1;

    CallTimeoutException(String text, Throwable cause) {
        super(ActorError.INVOKE, ActorError.INVOKE.httpStatus(), ErrorCode.GrpcStatus.DEADLINE_EXCEEDED, text, cause);
    }
}
