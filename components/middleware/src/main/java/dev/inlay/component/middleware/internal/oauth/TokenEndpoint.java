package dev.inlay.component.middleware.internal.oauth;

import dev.inlay.internal.network.oauth.TokenForm;
import dev.inlay.internal.network.oauth.TokenReply;
import reactor.core.publisher.Mono;

/**
 * Requests access tokens. The client sends its credentials in a header field or in the form. Without a setting, the
 * first request tries both and later ones use the successful one.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc6749#section-2.3.1">RFC 6749, 2.3.1</a>
 */
final class TokenEndpoint {

    /** Where the client sends its credentials, in the order of Dapr's numbers. */
    enum AuthStyle {
        DETECTED,
        FORM,
        HEADER
    }

    private final ProviderClient http;
    private final String url;
    private final String clientId;
    private final String clientSecret;
    private volatile AuthStyle style;

    TokenEndpoint(ProviderClient http, String url, String clientId, String clientSecret, AuthStyle style) {
        this.http = http;
        this.url = url;
        this.clientId = clientId;
        this.clientSecret = clientSecret;
        this.style = style;
    }

    /** Requests a token. Fails with {@link OAuthException} if the provider returns none. */
    Mono<Token> request(TokenForm parameters) {
        return Mono.defer(() -> switch (style) {
            case HEADER, FORM -> request(parameters, style);
            case DETECTED ->
                request(parameters, AuthStyle.HEADER)
                        .doOnNext(token -> style = AuthStyle.HEADER)
                        .onErrorResume(refused ->
                                request(parameters, AuthStyle.FORM).doOnNext(token -> style = AuthStyle.FORM));
        });
    }

    private Mono<Token> request(TokenForm parameters, AuthStyle by) {
        Mono<ProviderClient.Answer> answer = by == AuthStyle.FORM
                ? http.post(url, parameters.withClient(clientId, clientSecret).encode(), null)
                : http.post(url, parameters.encode(), TokenForm.basicAuthorization(clientId, clientSecret));
        return answer.map(this::read);
    }

    private Token read(ProviderClient.Answer answer) {
        TokenReply reply = TokenReply.parse(answer.body());
        TokenReply.AccessToken token = reply.accessToken();
        if (!answer.isOk() || token == null) {
            throw new OAuthException(url + " gave no token: status " + answer.status() + " " + reply.error());
        }
        return new Token(token.type() + " " + token.value(), token.lifetime());
    }
}
