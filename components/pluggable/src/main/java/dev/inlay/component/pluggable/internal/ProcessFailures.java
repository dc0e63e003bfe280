package dev.inlay.component.pluggable.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.resiliency.ComponentStatusException;
import dev.inlay.message.GrpcOutcome;
import io.grpc.Status;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates the failures of gRPC into those that the runtime knows from other components. */
final class ProcessFailures {

    private ProcessFailures() {}

    /** No process has created the socket. */
    static ConnectException missing(ComponentSocket socket) {
        return new ConnectException("the socket " + socket
                + " does not exist (expected: the process of a pluggable component that creates it, in the folder that "
                + SocketFolder.VARIABLE + " names for both)");
    }

    /** The component could not be connected to or not be initialised, so that no request has reached it. */
    static Throwable ofInitialisation(Throwable failure, ComponentSocket socket) {
        if (!(failure instanceof StatusRuntimeException refused)) {
            return failure;
        }
        Status status = refused.getStatus();
        if (status.getCode() == Code.UNIMPLEMENTED) {
            return new InvalidComponentException("the process behind the socket " + socket
                    + " does not serve components of this category: " + status.getDescription()
                    + " (expected: a type whose first part fits the process, or another process)");
        } else if (status.getCode() == Code.UNAVAILABLE) {
            return withCause(
                    new ConnectException("no process answers at the socket " + socket + ": " + reason(status)),
                    refused);
        }
        return described(status, refused);
    }

    /** A call failed that the component may have received. */
    static Throwable ofCall(Throwable failure, ComponentSocket socket) {
        if (!(failure instanceof StatusRuntimeException refused)) {
            return failure;
        }
        Status status = refused.getStatus();
        int code = status.getCode().value();
        Throwable cause =
                new ComponentStatusException(code, new GrpcOutcome(code, "", List.of()).httpStatus(), refused);
        return status.getCode() == Code.UNAVAILABLE
                ? new IOException(
                        "the component behind the socket " + socket + " is not available: " + reason(status), cause)
                : described(status, cause);
    }

    private static Throwable withCause(Throwable failure, Throwable cause) {
        return failure.initCause(cause);
    }

    /** The status as Dapr puts it into messages. */
    private static InlayException described(Status status, @Nullable Throwable cause) {
        String description = status.getDescription() == null ? "" : status.getDescription();
        return new InlayException(
                CommonError.INTERNAL,
                "rpc error: code = " + GrpcOutcome.name(status.getCode().value()) + " desc = " + description,
                cause);
    }

    private static String reason(Status status) {
        Throwable cause = status.getCause();
        return cause != null && cause.getMessage() != null
                ? cause.getMessage()
                : String.valueOf(status.getDescription());
    }
}
