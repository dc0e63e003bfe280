package dev.inlay.component.middleware.internal.oauth;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.inlay.message.InvokeRequest;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.middleware.MiddlewareKit;
import dev.inlay.time.TimeSource;
import java.util.Date;
import org.junit.jupiter.api.AfterEach;

class BearerMiddlewareKitTests extends MiddlewareKit {

    private final Provider provider = new Provider();
    private String token = "";

    @AfterEach
    void closeProvider() {
        provider.close();
    }

    @Override
    protected HttpMiddleware createMiddleware() throws JOSEException {
        ECKey key = new ECKeyGenerator(Curve.P_256).keyID("k1").generate();
        provider.respond("/keys", 200, new JWKSet(key.toPublicJWK()).toString());
        JWTClaimsSet claims = new JWTClaimsSet.Builder()
                .issuer("login")
                .audience("orders")
                .expirationTime(Date.from(TimeSource.system().now().plusSeconds(3600)))
                .build();
        SignedJWT signed = new SignedJWT(
                new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("k1").build(), claims);
        signed.sign(new ECDSASigner(key));
        token = signed.serialize();
        return TestManifest.of("middleware.http.bearer")
                .with("issuer", "login")
                .with("audience", "orders")
                .with("jwksURL", provider.url("/keys"))
                .create(HttpMiddleware.class);
    }

    @Override
    protected InvokeRequest acceptedRequest() {
        return super.acceptedRequest().withHeader("Authorization", "Bearer " + token);
    }

    @Override
    protected InvokeRequest rejectedRequest() {
        return super.acceptedRequest();
    }
}
