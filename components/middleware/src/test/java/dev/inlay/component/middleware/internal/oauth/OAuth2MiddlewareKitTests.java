package dev.inlay.component.middleware.internal.oauth;

import dev.inlay.message.InvokeRequest;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.middleware.MiddlewareKit;

/** A request without a session is sent to the login page; a path outside of the filter needs none. */
class OAuth2MiddlewareKitTests extends MiddlewareKit {

    @Override
    protected HttpMiddleware createMiddleware() {
        return TestManifest.of("middleware.http.oauth2")
                .with("clientID", "shop")
                .with("clientSecret", "s3cret")
                .with("scopes", "email")
                .with("authURL", "https://login.example.com/auth")
                .with("tokenURL", "https://login.example.com/token")
                .with("redirectURL", "http://shop.example.com/back")
                .with("pathFilter", "^/private/")
                .create(HttpMiddleware.class);
    }

    @Override
    protected InvokeRequest rejectedRequest() {
        return acceptedRequest().withMethod("private/orders");
    }
}
