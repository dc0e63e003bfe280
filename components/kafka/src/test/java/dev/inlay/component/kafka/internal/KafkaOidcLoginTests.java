package dev.inlay.component.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

class KafkaOidcLoginTests {

    private static final String FORM = "client_id=shop&client_secret=s%26cret&grant_type=client_credentials&scope=a+b";

    /** Logs in at a provider that accepts credentials only in the form. */
    private static OAuthBearerToken login(int status, String body) throws IOException, UnsupportedCallbackException {
        DisposableServer provider = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> request.receive()
                        .aggregate()
                        .asString(StandardCharsets.UTF_8)
                        .flatMap(form -> form.equals(FORM)
                                ? response.status(status)
                                        .sendString(Mono.just(body), StandardCharsets.UTF_8)
                                        .then()
                                : response.status(401).send()))
                .bindNow();
        try {
            Map<String, String> options = Map.of(
                    "oidcTokenEndpoint", "http://127.0.0.1:" + provider.port() + "/token",
                    "oidcClientID", "shop",
                    "oidcClientSecret", "s&cret",
                    "oidcScopes", "a,b");
            KafkaOidcLogin login = new KafkaOidcLogin();
            login.configure(
                    Map.of(),
                    "OAUTHBEARER",
                    List.of(new AppConfigurationEntry("login", LoginModuleControlFlag.REQUIRED, options)));
            OAuthBearerTokenCallback callback = new OAuthBearerTokenCallback();
            login.handle(new Callback[] {callback});
            return callback.token();
        } finally {
            provider.disposeNow(Duration.ofMinutes(1));
        }
    }

    @Test
    void anOpaqueTokenWithoutTypeIsAccepted() throws Exception {
        OAuthBearerToken token = login(200, "{\"access_token\":\"opaque\",\"expires_in\":60}");

        assertThat(token.value()).isEqualTo("opaque");
        assertThat(token.lifetimeMs() - token.startTimeMs()).isEqualTo(60_000);
    }

    @Test
    void aRejectionNamesTheReasonOfTheProvider() {
        assertThatIOException()
                .isThrownBy(() -> login(400, "{\"error\":\"invalid_scope\",\"error_description\":\"b is unknown\"}"))
                .withMessageEndingWith("status 400 invalid_scope b is unknown");
    }

    @Test
    void theResponseIsLimitedInBytes() {
        assertThatIOException()
                .isThrownBy(() -> login(200, " ".repeat(2 << 20)))
                .withMessageContaining("more than 1048576 bytes");
    }
}
