package dev.inlay.component.middleware.internal;

import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.middleware.MiddlewareKit;

class RouteAliasMiddlewareKitTests extends MiddlewareKit {

    @Override
    protected HttpMiddleware createMiddleware() {
        return TestManifest.of("middleware.http.routeralias")
                .with("routes", "{\"/orders/{id}\": \"/order\"}")
                .create(HttpMiddleware.class);
    }
}
