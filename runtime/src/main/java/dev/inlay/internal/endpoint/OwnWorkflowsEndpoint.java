package dev.inlay.internal.endpoint;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.message.InvokeResponse;
import reactor.core.publisher.Mono;

/** Passes a call on unless its query names another application, which only Dapr's routes can reach. */
public record OwnWorkflowsEndpoint(AppIdentity self, Endpoint next) implements Endpoint {

    static final String APP_ID = "appID";

    /** Guards every route below {@code workflows}, and returns any other one as it is. */
    public static Route guard(AppIdentity self, Route route) {
        return route.path().startsWith("workflows")
                ? route.withEndpoint(new OwnWorkflowsEndpoint(self, route.endpoint()))
                : route;
    }

    @Override
    public Mono<InvokeResponse> answer(ApiCall call) {
        try {
            for (String appId : QueryString.all(call.request().query(), APP_ID)) {
                WorkflowTargets.requireOwn(self, appId);
            }
        } catch (InlayException refusal) {
            call.request().body().release();
            return Mono.error(refusal);
        }
        return next.answer(call);
    }
}
