package dev.inlay.component.middleware.internal;

import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.middleware.MiddlewareKit;

class UppercaseMiddlewareKitTests extends MiddlewareKit {

    @Override
    protected HttpMiddleware createMiddleware() {
        return TestManifest.of("middleware.http.uppercase").create(HttpMiddleware.class);
    }
}
