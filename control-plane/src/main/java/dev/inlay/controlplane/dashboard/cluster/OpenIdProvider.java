package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.viewer.Access.Login;
import dev.inlay.dashboard.internal.viewer.Access.RefusedException;
import dev.inlay.dashboard.internal.viewer.ViewerSecrets;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.network.oauth.ProviderConfiguration;
import dev.inlay.internal.network.oauth.TokenForm;
import dev.inlay.internal.network.oauth.TokenReply;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.QueryStringEncoder;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.LoopResources;

/**
 * Signs people in with OpenID Connect (authorization code with PKCE). The provider must be the one that the API server trusts,
 * because its id token is used as the token for the cluster, which verifies it. Thread-safe.
 */
public final class OpenIdProvider {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int BAD_GATEWAY = 502;
    private static final int BAD_REQUEST = 400;
    private static final int FIRST_ERROR = 400;
    private static final int MAX_RESPONSE_SIZE = 1 << 20;

    /** Has the state and the verifier, so that only the browser that has begun can end the login. */
    private static final SecretCookie COOKIE = new SecretCookie("inlay-dashboard-login", "; Max-Age=600");

    private final Settings settings;
    private final HttpClient http;
    private final TimeSource time;

    /**
     * How the dashboard is registered with the provider.
     *
     * @param clientSecret empty for a public client
     * @param scopes separated by spaces
     */
    public record Settings(String issuer, String clientId, String clientSecret, String scopes) {}

    public OpenIdProvider(Settings settings, LoopResources loops, TimeSource time) {
        this.settings = settings;
        this.http = HttpClient.create().runOn(loops);
        this.time = time;
    }

    /** For the link on the login page. */
    String name() {
        return URI.create(settings.issuer()).getHost();
    }

    /**
     * Sends the browser to the provider, or ends the login when it comes back.
     *
     * @param signIn signs in with a token for the cluster
     */
    Mono<Login> login(MessageHeaders headers, Map<String, String> parameters, Function<String, Mono<Login>> signIn) {
        String scheme = headers.first("X-Forwarded-Proto", "http");
        String address = scheme + "://" + headers.first("Host", "") + "/login";
        return configuration()
                .flatMap(configuration -> parameters.containsKey("code")
                        ? idToken(configuration, address, verifier(headers, parameters), parameters.get("code"))
                                .flatMap(signIn)
                        : Mono.fromCallable(() -> begin(configuration, address, headers)))
                .onErrorMap(
                        IOException.class,
                        error -> new RefusedException(
                                BAD_GATEWAY, "Not signed in", name() + " has failed: " + error.getMessage()));
    }

    private Mono<ProviderConfiguration> configuration() {
        return read(http.get().uri(ProviderConfiguration.url(settings.issuer())))
                .flatMap(body -> Mono.fromCallable(() -> ProviderConfiguration.parse(body)));
    }

    private Login begin(ProviderConfiguration configuration, String address, MessageHeaders headers)
            throws IOException {
        String state = ViewerSecrets.create();
        String verifier = ViewerSecrets.create();
        QueryStringEncoder url = new QueryStringEncoder(configuration.authorizationEndpoint());
        url.addParam("response_type", "code");
        url.addParam("client_id", settings.clientId());
        url.addParam("redirect_uri", address);
        url.addParam("scope", settings.scopes());
        url.addParam("state", state);
        url.addParam("code_challenge", ViewerSecrets.hash(verifier));
        url.addParam("code_challenge_method", "S256");
        return new Login(url.toString(), COOKIE.with(state + '.' + verifier, headers));
    }

    private static String verifier(MessageHeaders headers, Map<String, String> parameters) {
        String begun = parameters.getOrDefault("state", "") + '.';
        String cookie = COOKIE.in(headers);
        if (cookie.startsWith(begun)) {
            return cookie.substring(begun.length());
        }
        throw new RefusedException(BAD_REQUEST, "Not signed in", "This login was not begun here. Begin again.");
    }

    private Mono<String> idToken(ProviderConfiguration configuration, String address, String verifier, String code) {
        byte[] body = form(address, verifier, code)
                .withClient(settings.clientId(), settings.clientSecret())
                .encode()
                .getBytes(StandardCharsets.US_ASCII);
        return Mono.fromCallable(configuration::tokenEndpoint)
                .flatMap(url ->
                        read(http.headers(headers -> headers.set("Content-Type", "application/x-www-form-urlencoded"))
                                .post()
                                .uri(url)
                                .send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(body)))))
                .map(answer -> TokenReply.parse(answer).idToken())
                .filter(token -> !token.isEmpty())
                .switchIfEmpty(Mono.error(() -> new IOException("it has issued no id token")));
    }

    private static TokenForm form(String address, String verifier, String code) {
        try {
            return TokenForm.authorizationCode(code, address, verifier);
        } catch (IllegalArgumentException e) {
            throw new RefusedException(BAD_REQUEST, "Not signed in", "This login is incomplete. Begin again.");
        }
    }

    private Mono<byte[]> read(HttpClient.ResponseReceiver<?> request) {
        return request.response((response, content) -> response.status().code() >= FIRST_ERROR
                        ? Mono.<byte[]>error(new IOException("it answers " + response.status()))
                        : ResponseBodies.read(content, MAX_RESPONSE_SIZE)
                                .onErrorMap(error -> new IOException(error.getMessage(), error)))
                .next()
                .timeout(TIMEOUT, Mono.error(() -> new IOException("it does not answer")), time.scheduler());
    }
}
