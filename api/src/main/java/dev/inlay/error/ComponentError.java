package dev.inlay.error;

import dev.inlay.error.ErrorCode.Category;
import dev.inlay.error.ErrorCode.GrpcStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A failure for which a component has chosen the code and the statuses that callers receive. Pluggable components, which run in a
 * process of their own, can report such failures. An application finds it as the cause of the exception that it catches: see {@link
 * #causeOf}.
 */
public final class ComponentError extends InlayException {

    private static final String QUOTE = "api error: code = ";

    /** How Dapr names the status in messages that quote such an error. */
    private final String statusName;

    /**
     * Creates the exception.
     *
     * @param code the error code that callers of the HTTP API receive
     * @param httpStatus the status with which the HTTP API responds
     * @param grpcStatus the status with which the gRPC API responds
     * @param statusName the gRPC status as Dapr spells it, as {@code DataLoss}
     * @param message what has failed and why, without secrets or payloads
     * @param info the reason in machine-readable form
     * @param cause the underlying failure, or null if there is none
     */
    public ComponentError(
            String code,
            int httpStatus,
            GrpcStatus grpcStatus,
            String statusName,
            String message,
            ErrorDetail.Info info,
            @Nullable Throwable cause) {
        super(
                new Code(new ErrorCode.Row(code, Category.COMMON, httpStatus, grpcStatus, "%s", null)),
                message,
                cause,
                List.of(info));
        this.statusName = statusName;
    }

    private record Code(Row row) implements ErrorCode {}

    /**
     * Returns the component's own description of a failure.
     *
     * @param failure the exception of a client
     * @return its direct cause if that is a {@code ComponentError}, and otherwise null
     */
    public static @Nullable ComponentError causeOf(InlayException failure) {
        return failure.getCause() instanceof ComponentError described ? described : null;
    }

    /**
     * Returns whether a text has the format of {@link #quoted()}.
     *
     * @param reason the part of an error text that says why a call failed
     */
    public static boolean isQuoted(String reason) {
        return reason.startsWith(QUOTE);
    }

    /** Returns this error as the HTTP API quotes it, such as {@code api error: code = DataLoss desc = disk lost}. */
    public String quoted() {
        return QUOTE + statusName + " desc = " + getMessage();
    }
}
