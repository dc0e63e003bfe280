package dev.inlay.message;

import org.jspecify.annotations.Nullable;

/**
 * A response of an application.
 *
 * @param status the HTTP status, 100 to 599
 * @param headers the headers; {@code Content-Type} is included, {@code Content-Length} is not
 * @param body the body; a stream must be subscribed to exactly once, or released
 * @param grpc the outcome of the call if the application speaks gRPC; status and body are then derived from it. Null if
 *     it speaks HTTP
 */
public record InvokeResponse(
        int status,
        MessageHeaders headers,
        MessageBody body,
        @Nullable GrpcOutcome grpc) {

    /** The response of an application that speaks HTTP. */
    public InvokeResponse(int status, MessageHeaders headers, MessageBody body) {
        this(status, headers, body, null);
    }

    /** Whether the status is 2xx. */
    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }

    /** This response with other headers. */
    public InvokeResponse withHeaders(MessageHeaders newHeaders) {
        return new InvokeResponse(status, newHeaders, body, grpc);
    }

    /** This response with another body. */
    public InvokeResponse withBody(MessageBody newBody) {
        return new InvokeResponse(status, headers, newBody, grpc);
    }
}
