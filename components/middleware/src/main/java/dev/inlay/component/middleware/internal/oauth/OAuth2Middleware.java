package dev.inlay.component.middleware.internal.oauth;

import dev.inlay.component.middleware.internal.MiddlewareResponses;
import dev.inlay.component.middleware.internal.QueryValues;
import dev.inlay.internal.network.oauth.TokenForm;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.middleware.HttpMiddleware;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Requires browsers to log in at an authorization server, and adds the access token to their requests (the
 * authorization code flow of OAuth 2.0).
 *
 * <p>The steps: a request without session is redirected to the authorization server with a random state. The browser
 * returns with this state and a code. The middleware exchanges the code for a token and redirects the browser to the
 * page it requested first. Later requests carry the token until it expires.
 */
final class OAuth2Middleware implements HttpMiddleware {

    private static final Logger LOG = LoggerFactory.getLogger(OAuth2Middleware.class);

    static final String COOKIE = "_dapr_oauth2";

    private static final Duration LOGIN_TIMEOUT = Duration.ofMinutes(10);
    private static final Duration DEFAULT_LIFETIME = Duration.ofHours(2);

    private final OAuth2Settings settings;
    private final PathFilter paths;
    private final ProviderClient http;
    private final TokenEndpoint tokens;
    private final BrowserSessions sessions;

    OAuth2Middleware(
            OAuth2Settings settings,
            PathFilter paths,
            ProviderClient http,
            TokenEndpoint tokens,
            BrowserSessions sessions) {
        this.settings = settings;
        this.paths = paths;
        this.http = http;
        this.tokens = tokens;
        this.sessions = sessions;
    }

    @Override
    public Mono<Void> close() {
        return http.close();
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        if (!paths.matches(request)) {
            return next.apply(request);
        }
        return Mono.defer(() -> {
            String id = sessionId(request);
            BrowserSessions.Session session = sessions.find(id);
            if (session != null && session.isLoggedIn()) {
                return next.apply(request.withHeader(settings.headerName(), session.header()));
            }
            request.body().release();
            QueryValues query = QueryValues.parse(request.query());
            return session == null || query.first("state").isEmpty()
                    ? redirectToLogin(request)
                    : logIn(id, session, query, request);
        });
    }

    private Mono<InvokeResponse> redirectToLogin(InvokeRequest request) {
        return Mono.zip(sessions.secret(), sessions.secret()).map(secrets -> {
            String id = secrets.getT1();
            String state = secrets.getT2();
            sessions.start(id, state, request.pathAndQuery(), LOGIN_TIMEOUT);
            return redirect(settings.loginUrl(state), id);
        });
    }

    private Mono<InvokeResponse> logIn(
            @Nullable String id, BrowserSessions.Session session, QueryValues query, InvokeRequest request) {
        if (!isSame(query.first("state"), session.state())) {
            return Mono.just(MiddlewareResponses.text(400, "invalid state"));
        }
        String code = query.first("code");
        if (code.trim().isEmpty()) {
            return Mono.just(MiddlewareResponses.text(400, "code not found"));
        }
        TokenForm parameters = TokenForm.authorizationCode(code, settings.redirectUrl(), null);
        return Mono.zip(tokens.request(parameters), sessions.secret())
                .map(login -> {
                    Token token = login.getT1();
                    Duration lifetime = token.lifetime() == null ? DEFAULT_LIFETIME : token.lifetime();
                    sessions.loggedIn(id, login.getT2(), token.header(), lifetime);
                    return redirect(settings.returnUrl(session.returnTo(), request), login.getT2());
                })
                .onErrorResume(OAuthException.class, error -> {
                    LOG.error("Failed to exchange token: {}", error.getMessage());
                    return Mono.just(MiddlewareResponses.text(500, "Internal Server Error"));
                });
    }

    private InvokeResponse redirect(String url, String sessionId) {
        String cookie = COOKIE + "=" + sessionId + "; Path=/; HttpOnly; SameSite=Lax"
                + (settings.forceHttps() ? "; Secure" : "");
        MessageHeaders headers = MessageHeaders.builder()
                .add("Location", url)
                .add("Set-Cookie", cookie)
                .add("Cache-Control", "no-store")
                .build();
        return new InvokeResponse(302, headers, MessageBody.empty());
    }

    private static @Nullable String sessionId(InvokeRequest request) {
        for (String field : request.headers().all("cookie")) {
            for (Cookie cookie : ServerCookieDecoder.LAX.decodeAll(field)) {
                if (cookie.name().equals(COOKIE)) {
                    return cookie.value();
                }
            }
        }
        return null;
    }

    private static boolean isSame(String given, String expected) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), expected.getBytes(StandardCharsets.UTF_8));
    }
}
