package dev.inlay.component.middleware.internal.oauth;

import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.middleware.MiddlewareKit;
import org.junit.jupiter.api.AfterEach;

class ClientCredentialsMiddlewareKitTests extends MiddlewareKit {

    private final Provider provider = new Provider();

    @AfterEach
    void closeProvider() {
        provider.close();
    }

    @Override
    protected HttpMiddleware createMiddleware() {
        provider.respond("/token", 200, "{\"access_token\": \"t1\", \"token_type\": \"bearer\", \"expires_in\": 3600}");
        return TestManifest.of("middleware.http.oauth2clientcredentials")
                .with("clientID", "shop")
                .with("clientSecret", "s3cret")
                .with("scopes", "read")
                .with("tokenURL", provider.url("/token"))
                .with("headerName", "authorization")
                .create(HttpMiddleware.class);
    }
}
