package dev.inlay.internal.network.api.http;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.endpoint.InvokeTarget;
import dev.inlay.internal.endpoint.Responses;
import dev.inlay.internal.network.invoke.HttpEndpoints;
import dev.inlay.internal.network.peer.TargetApp;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Service invocation on an ingress address. Other targets than this application are rejected, because they would be
 * called with its identity and its credentials.
 */
final class OwnMethods implements Function<InvokeRequest, Mono<InvokeResponse>> {

    private final AppIdentity self;
    private final HttpEndpoints endpoints;
    private final InvokeEndpoint invoke;
    private final InvokeResponse forbidden;

    OwnMethods(ApiBackend backend) {
        this.self = backend.app();
        this.endpoints = backend.client(HttpEndpoints.class);
        this.invoke = new InvokeEndpoint(backend);
        this.forbidden = Responses.text(
                403,
                "this address serves only /v1.0/invoke/" + self.appId() + "/method/*, /v1.0/healthz and /v1.0/metadata;"
                        + " the rest of the API is served on its listen addresses, by default 127.0.0.1\n");
    }

    @Override
    public Mono<InvokeResponse> apply(InvokeRequest request) {
        if (isForThisApplication(request)) {
            return invoke.answer(request);
        }
        request.body().release();
        return Mono.just(forbidden);
    }

    private boolean isForThisApplication(InvokeRequest request) {
        try {
            // Not the path alone: headers can name another target, and an HTTPEndpoint hides an application of its
            // name.
            String target = InvokeTarget.of(request).appId();
            return TargetApp.isSame(TargetApp.parse(target, self), self)
                    && !endpoints.names().contains(target);
        } catch (InlayException noTarget) {
            return false;
        }
    }
}
