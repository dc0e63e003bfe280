package dev.inlay.internal.peer;

import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.ErrorMessages;
import org.jspecify.annotations.Nullable;

/** A failure of one of the runtime's own actors that another instance receives with this gRPC code, and with the text of the cause. */
public final class ActorStatusException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final GrpcStatus code;

    public ActorStatusException(GrpcStatus code, Throwable cause) {
        this(code, cause.getMessage(), cause);
    }

    private ActorStatusException(GrpcStatus code, @Nullable String text, Throwable cause) {
        super(text, cause, false, false);
        this.code = code;
    }

    public GrpcStatus code() {
        return code;
    }

    /** What another instance gets for any failure of its call. Dapr's instances recognize some failures by their texts. */
    public static ActorStatusException of(Throwable error) {
        return error.getCause() instanceof ActorStatusException refused
                ? refused
                : new ActorStatusException(
                        error instanceof InlayException known ? known.grpcStatus() : GrpcStatus.INTERNAL,
                        ErrorMessages.of(error),
                        error);
    }
}
