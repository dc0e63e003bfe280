package dev.inlay.component.middleware.internal.oauth;

import dev.inlay.component.middleware.internal.QueryValues;
import dev.inlay.message.InvokeRequest;

/**
 * The settings of a manifest.
 *
 * @param authUrl the login page of the authorization server
 * @param clientId the id of the application at the authorization server
 * @param scopes the requested scopes, separated by spaces; may be empty
 * @param redirectUrl where the browser returns to after the login; empty for the registered address
 * @param headerName the header field with the token
 * @param forceHttps whether browsers are redirected to HTTPS after the login
 */
record OAuth2Settings(
        String authUrl, String clientId, String scopes, String redirectUrl, String headerName, boolean forceHttps) {

    /** The login page with the parameters of this state. */
    String loginUrl(String state) {
        QueryValues query = new QueryValues()
                .add("access_type", "offline")
                .add("client_id", clientId)
                .add("response_type", "code")
                .add("state", state);
        if (!redirectUrl.isEmpty()) {
            query.add("redirect_uri", redirectUrl);
        }
        if (!scopes.isEmpty()) {
            query.add("scope", scopes);
        }
        return authUrl + (authUrl.indexOf('?') < 0 ? "?" : "&") + query.encode();
    }

    /**
     * The page after the login. Always a path of this application, so that a request cannot redirect the browser
     * elsewhere.
     */
    String returnUrl(String path, InvokeRequest request) {
        String local = "/" + path.replaceFirst("^[/\\\\]+", "");
        String host = request.headers().first("host");
        return forceHttps && host != null ? "https://" + host + local : local;
    }
}
