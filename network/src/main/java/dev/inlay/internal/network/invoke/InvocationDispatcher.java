package dev.inlay.internal.network.invoke;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.message.Verbs;
import dev.inlay.internal.network.peer.RemoteApps;
import dev.inlay.internal.network.peer.TargetApp;
import dev.inlay.internal.peer.CallerHeaders;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvalidMethodException;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MethodPath;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Sends each request to its target: an HTTPEndpoint, this application itself, or another application. Applies the
 * resiliency policy of the target. Thread-safe.
 */
final class InvocationDispatcher {

    /** Bodies up to this size are buffered, so that they fit into one frame and can be sent again. */
    private static final int MAX_BUFFERED = 64 << 10;

    private final AppIdentity self;
    private final RemoteApps remoteApps;
    private final HttpEndpoints endpoints;
    private final Supplier<? extends @Nullable AppChannel> appChannel;
    private final ResiliencyPolicies policies;
    private final Telemetry telemetry;
    private final JsonCodec json;
    private final int maxBodySize;

    InvocationDispatcher(
            AppIdentity self,
            RemoteApps remote,
            HttpEndpoints endpoints,
            Supplier<? extends @Nullable AppChannel> own,
            ResiliencyPolicies policies,
            Telemetry telemetry,
            JsonCodec json,
            int maxBodySize) {
        this.self = self;
        this.remoteApps = remote;
        this.endpoints = endpoints;
        this.appChannel = own;
        this.policies = policies;
        this.telemetry = telemetry;
        this.json = json;
        this.maxBodySize = maxBodySize;
    }

    Mono<InvokeResponse> dispatch(InvokeRequest request) {
        return Mono.defer(() -> {
            AppChannel endpoint = endpoints.find(request.appId());
            AppIdentity callee =
                    endpoint != null ? new AppIdentity(request.appId(), "") : TargetApp.parse(request.appId(), self);
            MethodPath path = pathOf(request);
            InvokeRequest normalized = request.withMethod(path).withVerb(verbOf(request));
            Policy policy = policies.forApp(callee.appId(), path.decoded());
            return telemetry.observeClientCall(
                    normalized,
                    traced -> bufferSmallBody(traced, policy).flatMap(ready -> {
                        if (endpoint != null) {
                            InvokeRequest outside = ready.withHeaders(CallerHeaders.removeFrom(ready.headers()));
                            return execute(policy, () -> endpoint.invoke(outside), ready);
                        }
                        return TargetApp.isSame(callee, self)
                                ? execute(policy, () -> invokeSelf(ready), ready)
                                : invokeRemote(callee, ready, policy);
                    }));
        });
    }

    /** The protocol between runtimes has a fixed list of verbs. The list holds for every target, so that a call works wherever its callee runs. */
    private static String verbOf(InvokeRequest request) {
        String verb = Verbs.canonical(request.verb());
        if (verb.equals("CONNECT")) {
            throw invalidRequest(request, "invalid HTTP verb");
        } else if (!request.verb().isEmpty() && !verb.equalsIgnoreCase(request.verb())) {
            throw invalidRequest(
                    request,
                    "service invocation cannot pass the HTTP verb " + request.verb()
                            + " (expected: GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS or TRACE)");
        }
        return verb;
    }

    private static MethodPath pathOf(InvokeRequest request) {
        try {
            return request.path();
        } catch (InvalidMethodException e) {
            throw invalidRequest(request, ErrorMessages.of(e));
        }
    }

    /** Uses Dapr's message, which contains a gRPC status for every kind of target. */
    private static InlayException invalidRequest(InvokeRequest request, String reason) {
        return InlayException.of(
                InvokeError.FAILED, request.appId(), "rpc error: code = InvalidArgument desc = " + reason);
    }

    private Mono<InvokeResponse> invokeRemote(AppIdentity callee, InvokeRequest request, Policy policy) {
        return policy == Policy.none()
                ? remoteApps.callWithRetries(callee, request)
                : execute(policy, () -> remoteApps.call(callee, request), request);
    }

    private Mono<InvokeResponse> execute(Policy policy, Supplier<Mono<InvokeResponse>> call, InvokeRequest request) {
        return policy == Policy.none()
                ? call.get()
                : new RetriedCall(call, json).execute(policy, request.body().isReplayable());
    }

    private Mono<InvokeResponse> invokeSelf(InvokeRequest request) {
        AppChannel channel = appChannel.get();
        return channel == null
                ? Mono.error(() -> InlayException.of(
                        InvokeError.FAILED,
                        request.appId(),
                        "cannot invoke local endpoint: app channel not initialized"))
                : channel.invoke(request.withHeaders(CallerHeaders.forOwnApplication(request.headers(), self)))
                        .onErrorMap(error -> new InlayException(
                                InvokeError.FAILED,
                                InvokeError.FAILED.text(request.appId(), ErrorMessages.of(error)),
                                error));
    }

    /** Buffers a streamed body of known length if it is small or may have to be sent again. */
    private Mono<InvokeRequest> bufferSmallBody(InvokeRequest request, Policy policy) {
        MessageBody body = request.body();
        long limit = policy.hasRetries() ? Math.max(maxBodySize, MAX_BUFFERED) : MAX_BUFFERED;
        if (body.isReplayable() || body.length() < 0 || body.length() > limit) {
            return Mono.just(request);
        }
        return body.toBytes((int) limit).map(bytes -> request.withBody(MessageBody.of(bytes)));
    }
}
