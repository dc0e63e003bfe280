package dev.inlay.internal.app;

import dev.inlay.error.ErrorCode;
import org.jspecify.annotations.Nullable;

/** An application that speaks gRPC has ended a call with an error status, or the call has got no response, which is the cause then. */
public final class AppStatusException extends RuntimeException {

    private final int code;

    /** @param code that of the gRPC status */
    public AppStatusException(int code, @Nullable String message, @Nullable Throwable cause) {
        super(message, cause, false, false);
        this.code = code;
    }

    public int code() {
        return code;
    }

    /** Whether the application does not have the method. */
    public static boolean isUnimplemented(Throwable error) {
        return error instanceof AppStatusException status && status.code == ErrorCode.GrpcStatus.UNIMPLEMENTED.number();
    }
}
