package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.peer.PeerHeaders;
import dev.inlay.internal.peer.RequestEnvelope;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.InvalidMethodException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.message.MethodPath;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import io.grpc.Status;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Passes calls from the internal port to the application.
 *
 * @param app the application's identity
 * @param channel the channel to the application; returns null if there is none
 * @param access decides which calls from other applications are allowed
 */
record LocalApplication(
        AppIdentity app, Supplier<? extends @Nullable AppChannel> channel, AccessControl access, Telemetry telemetry) {

    private static final int OK = 200;
    private static final String EVENT_STREAM = "text/event-stream";

    /**
     * Reads the request from its envelope and normalizes its path. The caller headers are set to the authenticated
     * caller, or else stay as the other instance sent them.
     *
     * @param caller the authenticated caller; null if there is none
     * @throws RejectedCallException if the call is for another application, the path is invalid, or access is denied
     */
    InvokeRequest accept(@Nullable SpiffeId caller, InternalInvokeRequest envelope, MessageBody body) {
        String callee = PeerHeaders.first(envelope.getMetadataMap(), CallerHeaders.CALLEE_APP_ID);
        if (!callee.isEmpty() && !callee.equals(app.appId())) {
            throw new RejectedCallException(TargetApp.notServed(new AppIdentity(callee, app.namespace()), app));
        }
        InvokeRequest request = authenticated(caller, envelope, body);
        MethodPath path = pathOf(request);
        path.interpretations().forEach(interpretation -> checkAccess(caller, interpretation, request.verb()));
        return request.withMethod(path);
    }

    /** Reads the request from its envelope, with the caller headers of the authenticated caller. */
    InvokeRequest authenticated(@Nullable SpiffeId caller, InternalInvokeRequest envelope, MessageBody body) {
        InvokeRequest request = RequestEnvelope.read(app.appId(), envelope, body);
        return caller == null
                ? request
                : request.withHeaders(
                        CallerHeaders.withCaller(request.headers(), AccessControlInterceptor.appOf(caller)));
    }

    private void checkAccess(@Nullable SpiffeId caller, String path, String verb) {
        if (!access.isAllowed(caller, path, verb)) {
            throw new RejectedCallException(
                    Status.PERMISSION_DENIED.withDescription(AccessControl.denialMessage(caller, path, verb)));
        }
    }

    private static MethodPath pathOf(InvokeRequest request) {
        try {
            return request.path();
        } catch (InvalidMethodException e) {
            throw new RejectedCallException(Status.INVALID_ARGUMENT.withDescription(e.getMessage()));
        }
    }

    Mono<InvokeResponse> invoke(InvokeRequest request) {
        return Mono.defer(() -> {
                    String header = request.headers().first(CallerHeaders.CALLER_APP_ID);
                    String callerAppId = header == null ? "" : header;
                    AppChannel current = channel.get();
                    return current == null
                            ? Mono.<InvokeResponse>error(new NoChannelException())
                            : telemetry.observeServerCall(request, callerAppId, current::invoke);
                })
                .map(response -> toPeerResponse(request, response))
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("the application sent no response")));
    }

    /** Reduces a gRPC error to its status. The caller's instance derives the HTTP response from it. */
    private static InvokeResponse toPeerResponse(InvokeRequest request, InvokeResponse response) {
        GrpcOutcome grpc = response.grpc();
        if (grpc == null
                && response.status() != OK
                && EVENT_STREAM.equals(request.headers().first("accept"))) {
            // As in Dapr, a caller that accepts only an event stream gets an error instead of another response.
            response.body().release();
            throw new IllegalStateException("no response received from stream");
        }
        return grpc == null || grpc.isOk()
                ? response
                : new InvokeResponse(response.status(), MessageHeaders.empty(), MessageBody.empty(), grpc);
    }

    /** The status that the caller gets if there is no response. The texts are Dapr's. */
    static Status failure(Throwable error) {
        return error instanceof NoChannelException
                ? Status.INTERNAL.withDescription(error.getMessage())
                : Status.INTERNAL
                        .withDescription("error invoking app channel: " + error.getMessage())
                        .withCause(error);
    }

    private static final class NoChannelException extends RuntimeException {
        NoChannelException() {
            super("app channel is not initialized", null, false, false);
        }
    }
}
