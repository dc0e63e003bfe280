package dev.inlay.internal.network.oauth;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.as.AuthorizationServerEndpointMetadata;
import com.nimbusds.oauth2.sdk.id.Issuer;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderConfigurationRequest;
import java.io.IOException;
import java.net.URI;
import java.util.function.Function;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;

/**
 * The discovery document of an OpenID provider. A member is checked only when it is asked for: many providers, such as the API server of
 * Kubernetes, omit some that the standard requires.
 */
public final class ProviderConfiguration {

    private final JSONObject document;

    private ProviderConfiguration(JSONObject document) {
        this.document = document;
    }

    /** Where an issuer publishes its document. */
    public static String url(String issuer) {
        return new OIDCProviderConfigurationRequest(new Issuer(issuer))
                .getEndpointURI()
                .toString();
    }

    /** @throws IOException if the body is no JSON object */
    public static ProviderConfiguration parse(byte[] body) throws IOException {
        try {
            return new ProviderConfiguration(Documents.json(body));
        } catch (ParseException e) {
            throw new IOException("the OpenID configuration is no JSON object", e);
        }
    }

    /** The issuer that the document names. */
    public String issuer() {
        return String.valueOf(document.get("issuer"));
    }

    public String jwksUri() throws IOException {
        String name = "jwks_uri";
        try {
            return required(name, JSONObjectUtils.getURI(document, name, null));
        } catch (ParseException e) {
            throw malformed(name, e);
        }
    }

    public String authorizationEndpoint() throws IOException {
        return endpoint("authorization_endpoint", AuthorizationServerEndpointMetadata::getAuthorizationEndpointURI);
    }

    public String tokenEndpoint() throws IOException {
        return endpoint("token_endpoint", AuthorizationServerEndpointMetadata::getTokenEndpointURI);
    }

    private String endpoint(String name, Function<AuthorizationServerEndpointMetadata, @Nullable URI> member)
            throws IOException {
        try {
            return required(
                    name, member.apply(AuthorizationServerEndpointMetadata.parse(Documents.select(document, name))));
        } catch (ParseException e) {
            throw malformed(name, e);
        }
    }

    private static String required(String name, @Nullable URI uri) throws IOException {
        if (uri == null || uri.toString().isEmpty()) {
            throw new IOException("the OpenID configuration has no '" + name + "'");
        }
        return uri.toString();
    }

    private static IOException malformed(String name, ParseException cause) {
        return new IOException("'" + name + "' of the OpenID configuration is no URL", cause);
    }
}
