package dev.inlay.component.kafka.internal;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.network.oauth.TokenForm;
import dev.inlay.internal.network.oauth.TokenReply;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.SaslExtensions;
import org.apache.kafka.common.security.auth.SaslExtensionsCallback;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;

/**
 * Gets access tokens with the id and the secret of a client. Kafka's own accepts JSON Web Tokens only, and wants the URL in a
 * property of the JVM.
 *
 * <p>Public, because the client creates it. Its threads may block.
 */
public final class KafkaOidcLogin implements AuthenticateCallbackHandler {

    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final TypeRef<Map<String, String>> NAMES = new TypeRef<>() {};
    private static final Duration DEFAULT_LIFETIME = Duration.ofHours(1);
    private static final int MAX_RESPONSE_SIZE = 1 << 20;
    private static final int BAD_REQUEST = 400;

    private Map<String, ?> options = Map.of();

    private record Token(String value, Long startTimeMs, long lifetimeMs, String principalName)
            implements OAuthBearerToken {

        @Override
        public Set<String> scope() {
            return Set.of();
        }
    }

    private record Response(int status, TokenReply reply) {}

    @Override
    public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {
        options = entries.get(0).getOptions();
    }

    private String option(String name) {
        Object value = options.get(name);
        return value == null ? "" : value.toString();
    }

    @Override
    public void handle(Callback[] callbacks) throws IOException, UnsupportedCallbackException {
        for (Callback callback : callbacks) {
            if (callback instanceof OAuthBearerTokenCallback token) {
                token.token(requestToken());
            } else if (callback instanceof SaslExtensionsCallback extensions) {
                extensions.extensions(new SaslExtensions(extensions()));
            } else {
                throw new UnsupportedCallbackException(callback);
            }
        }
    }

    private Map<String, String> extensions() {
        String json = option("oidcExtensions");
        Map<String, String> extensions = json.isEmpty()
                ? null
                : JsonCodec.standard().decode(json.getBytes(StandardCharsets.UTF_8), NAMES.type());
        return extensions == null ? Map.of() : extensions;
    }

    private Token requestToken() throws IOException {
        Response response = request(true);
        if (response.status() >= BAD_REQUEST) {
            // Some providers want id and secret in the form.
            response = request(false);
        }
        TokenReply reply = response.reply();
        if (response.status() >= BAD_REQUEST) {
            throw new IOException((option("oidcTokenEndpoint") + " issues no token: status " + response.status() + " "
                            + reply.error() + " " + reply.errorDescription())
                    .strip());
        }
        TokenReply.AccessToken token = reply.accessToken();
        if (token == null) {
            throw new IOException(option("oidcTokenEndpoint") + " responded without access_token");
        }
        Duration lifetime = Objects.requireNonNullElse(token.lifetime(), DEFAULT_LIFETIME);
        long now = TimeSource.system().now().toEpochMilli();
        return new Token(token.value(), now, now + lifetime.toMillis(), option("oidcClientID"));
    }

    private Response request(boolean hasHeader) throws IOException {
        String id = option("oidcClientID");
        String secret = option("oidcClientSecret");
        TokenForm form = TokenForm.clientCredentials(option("oidcScopes").replace(',', ' '), Map.of());
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(option("oidcTokenEndpoint")))
                .timeout(LIMIT)
                .header("content-type", "application/x-www-form-urlencoded");
        if (hasHeader) {
            request.header("authorization", TokenForm.basicAuthorization(id, secret));
        } else {
            form = form.withClient(id, secret);
        }
        try {
            HttpResponse<InputStream> response = client().send(
                            request.POST(BodyPublishers.ofString(form.encode())).build(), BodyHandlers.ofInputStream());
            try (InputStream content = response.body()) {
                byte[] body = content.readNBytes(MAX_RESPONSE_SIZE + 1);
                if (body.length > MAX_RESPONSE_SIZE) {
                    throw new IOException(
                            option("oidcTokenEndpoint") + " responded with more than " + MAX_RESPONSE_SIZE + " bytes");
                }
                return new Response(response.statusCode(), TokenReply.parse(body));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for a token", e);
        }
    }

    /** It trusts the authority of the brokers, too. */
    private HttpClient client() {
        HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(LIMIT);
        String authority = option("caCert");
        return (authority.isEmpty() ? client : client.sslContext(KafkaTls.trustingAlso(authority))).build();
    }

    @Override
    public void close() {}
}
