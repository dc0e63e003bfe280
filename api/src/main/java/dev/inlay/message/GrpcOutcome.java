package dev.inlay.message;

import java.util.List;

/**
 * The final status of a gRPC call. gRPC callers get it unchanged; for HTTP callers it is converted by {@link
 * #httpStatus()}.
 *
 * @param code the gRPC status code, 0 to 16
 * @param message the error message; empty if there is none
 * @param details structured error details
 * @see <a href="https://github.com/googleapis/googleapis/blob/master/google/rpc/code.proto">code.proto</a>
 */
public record GrpcOutcome(int code, String message, List<Detail> details) {

    /** The call succeeded. */
    public static final GrpcOutcome OK = new GrpcOutcome(0, "", List.of());

    private static final int SERVER_ERROR = 500;
    private static final int[] HTTP_STATUS_BY_CODE = {
        200, 408, 500, 400, 504, 404, 409, 403, 429, 400, 409, 400, 501, 500, 503, 500, 401
    };

    private static final String[] NAMES = {
        "OK",
        "Canceled",
        "Unknown",
        "InvalidArgument",
        "DeadlineExceeded",
        "NotFound",
        "AlreadyExists",
        "PermissionDenied",
        "ResourceExhausted",
        "FailedPrecondition",
        "Aborted",
        "OutOfRange",
        "Unimplemented",
        "Internal",
        "Unavailable",
        "DataLoss",
        "Unauthenticated"
    };

    /**
     * The name of a status code in Go's gRPC library, as {@code NotFound}. Dapr uses it in metrics and error texts.
     *
     * @param code 0 to 16
     */
    public static String name(int code) {
        return NAMES[code];
    }

    /** Copies the details. */
    public GrpcOutcome {
        details = List.copyOf(details);
    }

    /**
     * A structured error detail.
     *
     * @param type its type URL, as {@code type.googleapis.com/google.rpc.ErrorInfo}
     * @param value the serialized message; not copied, must not change
     */
    public record Detail(String type, byte[] value) {}

    /** Whether the call has succeeded. */
    public boolean isOk() {
        return code == 0;
    }

    /** The HTTP status by Dapr's table; 500 for unknown codes. */
    public int httpStatus() {
        return code >= 0 && code < HTTP_STATUS_BY_CODE.length ? HTTP_STATUS_BY_CODE[code] : SERVER_ERROR;
    }
}
