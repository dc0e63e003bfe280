package dev.inlay.component.middleware.internal;

import dev.inlay.message.InvokeRequest;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.middleware.MiddlewareKit;

class RouterCheckerMiddlewareKitTests extends MiddlewareKit {

    @Override
    protected HttpMiddleware createMiddleware() {
        return TestManifest.of("middleware.http.routerchecker")
                .with("rule", "^/orders/")
                .create(HttpMiddleware.class);
    }

    @Override
    protected InvokeRequest rejectedRequest() {
        return acceptedRequest().withMethod("payments/7");
    }
}
