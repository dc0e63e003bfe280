package dev.inlay.internal.network.oauth;

import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ClientCredentialsGrant;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The body of a token request. Immutable. */
public final class TokenForm {

    private final Map<String, List<String>> parameters;

    private TokenForm(Map<String, List<String>> parameters) {
        this.parameters = parameters;
    }

    /**
     * The client credentials grant.
     *
     * @param scope separated by spaces
     * @param custom further parameters, such as an audience
     */
    public static TokenForm clientCredentials(String scope, Map<String, String> custom) {
        Map<String, List<String>> parameters = new TreeMap<>();
        custom.forEach((name, value) -> parameters.put(name, List.of(value)));
        return new TokenForm(parameters)
                .with(new ClientCredentialsGrant().toParameters())
                .with(Map.of("scope", List.of(scope)));
    }

    /**
     * The authorization code grant.
     *
     * @param redirectUri sent as it is, because providers compare it with that of the authorization request
     * @param verifier null without PKCE
     * @throws IllegalArgumentException if the code is blank or the verifier is malformed
     */
    public static TokenForm authorizationCode(String code, String redirectUri, @Nullable String verifier) {
        CodeVerifier pkce = verifier == null ? null : new CodeVerifier(verifier);
        return new TokenForm(new AuthorizationCodeGrant(new AuthorizationCode(code), null, pkce).toParameters())
                .with(Map.of("redirect_uri", List.of(redirectUri)));
    }

    /** The same form with the credentials of the client in it. A public client has an empty secret. */
    public TokenForm withClient(String id, String secret) {
        return with(
                secret.isEmpty()
                        ? Map.of("client_id", List.of(id))
                        : new ClientSecretPost(new ClientID(id), new Secret(secret)).toParameters());
    }

    /** The {@code Authorization} header of a client whose credentials are not in the form. */
    public static String basicAuthorization(String id, String secret) {
        return new ClientSecretBasic(new ClientID(id), new Secret(secret)).toHTTPAuthorizationHeader();
    }

    private TokenForm with(Map<String, List<String>> more) {
        Map<String, List<String>> all = new TreeMap<>(parameters);
        all.putAll(more);
        return new TokenForm(all);
    }

    /** As {@code application/x-www-form-urlencoded}. */
    public String encode() {
        return URLUtils.serializeParameters(parameters);
    }
}
