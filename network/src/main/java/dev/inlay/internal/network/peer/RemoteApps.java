package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.message.ReadTrackingBody;
import dev.inlay.internal.network.app.CallAttempts;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.peer.HostAddress;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.publisher.Mono;

/**
 * Calls other applications by their app id: resolves an instance, sets the caller headers, makes the call and describes
 * failures. Thread-safe.
 */
public final class RemoteApps {

    /** Dapr's built-in retries of service invocation. */
    private static final int MAX_RETRIES = 3;

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final PeerTransport transport;
    private final NameResolution resolution;
    private final CallerHeaders callerHeaders;
    private final TimeSource time;

    public RemoteApps(
            AppIdentity self, HostAddress host, PeerTransport transport, NameResolution resolution, TimeSource time) {
        this.transport = transport;
        this.resolution = resolution;
        this.callerHeaders = new CallerHeaders(self, host);
        this.time = time;
    }

    /**
     * Calls an application, without retries. If the connection failed, connection and address are removed from the
     * caches.
     *
     * @return fails with {@link PeerException}, or another {@link dev.inlay.error.InlayException} if no instance is
     *     found
     */
    public Mono<InvokeResponse> call(AppIdentity callee, InvokeRequest request) {
        return Mono.defer(() -> {
            ReadTrackingBody body = new ReadTrackingBody(request.body());
            InvokeRequest prepared = prepare(callee, request, body);
            return attempt(callee, prepared)
                    .onErrorMap(PeerException.class, error -> failed(request, error))
                    .doOnError(error -> body.release())
                    .doOnCancel(body::release);
        });
    }

    /**
     * Calls an application with Dapr's built-in retries: up to three, one second apart, only if the connection failed,
     * and only if no part of a streamed body was read. Unlike Dapr, a request that may have reached the application is
     * repeated only if its HTTP verb is idempotent.
     *
     * @return fails as {@link #call} does
     */
    public Mono<InvokeResponse> callWithRetries(AppIdentity callee, InvokeRequest request) {
        return Mono.defer(() -> {
            ReadTrackingBody body = new ReadTrackingBody(request.body());
            InvokeRequest prepared = prepare(callee, request, body);
            return attempt(callee, prepared, body, new CallAttempts(), 0)
                    .doOnError(error -> body.release())
                    .doOnCancel(body::release);
        });
    }

    private Mono<InvokeResponse> attempt(
            AppIdentity callee, InvokeRequest request, ReadTrackingBody body, CallAttempts attempts, int retries) {
        return attempt(callee, request).onErrorResume(PeerException.class, last -> {
            attempts.recordError(last.getMessage());
            PeerException error = last.withMessage(String.valueOf(attempts.describeError(last.getMessage())));
            if (!error.isConnectionFault()) {
                return Mono.error(failed(request, error));
            }
            if (retries == MAX_RETRIES || !ImplicitRetry.isSafe(error, request.verb()) || !body.isResendable()) {
                return Mono.error(exhausted(callee, request, error, retries));
            }
            return time.pause(RETRY_DELAY)
                    .then(Mono.defer(() -> attempt(callee, request, body, attempts, retries + 1)));
        });
    }

    private Mono<InvokeResponse> attempt(AppIdentity callee, InvokeRequest request) {
        return resolution
                .find(callee)
                .flatMap(address -> transport.call(address, callee, request).doOnError(PeerException.class, error -> {
                    if (error.isConnectionFault()) {
                        transport.drop(address, callee);
                        resolution.forget(callee, address);
                    }
                }));
    }

    private InvokeRequest prepare(AppIdentity callee, InvokeRequest request, ReadTrackingBody body) {
        return request.withHeaders(callerHeaders.addTo(request.headers(), callee))
                .withBody(body.body());
    }

    private PeerException exhausted(AppIdentity callee, InvokeRequest request, PeerException error, int retries) {
        return error.withMessage(InvokeError.FAILED.text(
                request.appId(),
                "failed to invoke target " + callee.appId() + " after " + retries + " retries. Error: "
                        + error.getMessage() + " (address from " + resolution.describe(callee) + ")"));
    }

    private static PeerException failed(InvokeRequest request, PeerException error) {
        return error.withMessage(InvokeError.FAILED.text(request.appId(), String.valueOf(error.getMessage())));
    }
}
