package dev.inlay.resiliency;

/** A status code for retry policies ({@code matching.httpStatusCodes}, {@code matching.gRPCStatusCodes}). */
public record StatusCode(Protocol protocol, int code) {

    /** The protocol that defines the code. */
    public enum Protocol {
        /** A status of HTTP. */
        HTTP,
        /** A status code of gRPC. */
        GRPC
    }

    /** A status of HTTP. */
    public static StatusCode http(int code) {
        return new StatusCode(Protocol.HTTP, code);
    }

    /** A status code of gRPC. */
    public static StatusCode grpc(int code) {
        return new StatusCode(Protocol.GRPC, code);
    }

    /** Whether the target works, and has refused this one request. */
    public boolean isMistakeOfCaller() {
        return switch (protocol) {
            // The two exceptions say that the target is slow or overloaded.
            case HTTP -> code >= 400 && code < 500 && code != 408 && code != 429;
            // INVALID_ARGUMENT, NOT_FOUND, ALREADY_EXISTS, PERMISSION_DENIED, FAILED_PRECONDITION, ABORTED,
            // OUT_OF_RANGE, UNAUTHENTICATED
            case GRPC ->
                switch (code) {
                    case 3, 5, 6, 7, 9, 10, 11, 16 -> true;
                    default -> false;
                };
        };
    }
}
