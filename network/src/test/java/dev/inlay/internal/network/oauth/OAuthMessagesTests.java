package dev.inlay.internal.network.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Providers that deviate from the standards work, although Nimbus alone rejects most of these messages. */
class OAuthMessagesTests {

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"access_token":"t","token_type":"bearer","expires_in":60}          | Bearer | 60
            {"access_token":"t"}                                                | Bearer |
            {"access_token":"t","token_type":null,"expires_in":null}            | Bearer |
            {"access_token":"t","token_type":"mac","expires_in":"60"}           | MAC    | 60
            {"access_token":"t","token_type":"own","expires_in":60.5}           | own    | 60
            {"access_token":"t","expires_in":9999999999}                        | Bearer | 9999999999
            {"access_token":"t","expires_in":-1}                                | Bearer |
            {"access_token":"t","expires_in":0}                                 | Bearer |
            {"access_token":"t","expires_in":"never"}                           | Bearer |
            {"access_token":"t","scope":["a"],"refresh_token":"","id_token":1}  | Bearer |
            access_token=t&token_type=bearer&expires_in=60&scope=               | Bearer | 60
            """)
    void anAccessTokenIsRead(String body, String type, @Nullable Long seconds) {
        var expected = new TokenReply.AccessToken(type, "t", seconds == null ? null : Duration.ofSeconds(seconds));

        assertThat(TokenReply.parse(bytes(body)).accessToken()).isEqualTo(expected);
        assertThat(TokenReply.parse(bytes("\uFEFF " + body + "\r\n")).accessToken())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "{}", "[]", "{\"access_token\":\"\"}", "{\"access_token\":", "<html>100%</html>", "=&="})
    void otherBodiesHaveNoToken(String body) {
        TokenReply reply = TokenReply.parse(bytes(body));

        assertThat(reply.accessToken()).isNull();
        assertThat(reply.idToken() + reply.error() + reply.errorDescription()).isEmpty();
    }

    @Test
    void deepNestingDoesNotOverflowTheStack() {
        assertThat(TokenReply.parse(bytes("{\"a\":" + "[".repeat(100_000))).accessToken())
                .isNull();
    }

    @Test
    void anErrorIsRead() {
        TokenReply reply = TokenReply.parse(
                bytes("{\"error\":\"invalid_client\",\"error_description\":\"unknown\",\"error_uri\":\"no URI\"}"));

        assertThat(reply.error()).isEqualTo("invalid_client");
        assertThat(reply.errorDescription()).isEqualTo("unknown");
    }

    @Test
    void formsAndHeadersAreEncoded() {
        TokenForm form = TokenForm.clientCredentials("a b", Map.of("audience", "x&y", "grant_type", "other"));

        assertThat(form.withClient("shop", "s&cret").encode())
                .isEqualTo(
                        "audience=x%26y&client_id=shop&client_secret=s%26cret&grant_type=client_credentials&scope=a+b");
        assertThat(TokenForm.authorizationCode("c", "", null)
                        .withClient("shop", "")
                        .encode())
                .isEqualTo("client_id=shop&code=c&grant_type=authorization_code&redirect_uri=");
        assertThat(TokenForm.basicAuthorization("shop", "s&cret")).isEqualTo("Basic c2hvcDpzJTI2Y3JldA==");
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://id.example/realm", "https://id.example/realm/"})
    void theConfigurationIsBelowTheIssuer(String issuer) {
        assertThat(ProviderConfiguration.url(issuer))
                .isEqualTo("https://id.example/realm/.well-known/openid-configuration");
    }

    @Test
    void onlyTheMembersOfAConfigurationThatAreUsedMustBeValid() throws IOException {
        ProviderConfiguration configuration = ProviderConfiguration.parse(bytes("""
                {"issuer":"https://id.example/{tenant}","jwks_uri":"http://id_server/keys","token_endpoint":"no URL",
                 "scopes_supported":"openid","registration_endpoint":7}"""));

        assertThat(configuration.issuer()).isEqualTo("https://id.example/{tenant}");
        assertThat(configuration.jwksUri()).isEqualTo("http://id_server/keys");
        assertThatIOException().isThrownBy(configuration::tokenEndpoint).withMessageContaining("'token_endpoint'");
        assertThatIOException()
                .isThrownBy(configuration::authorizationEndpoint)
                .withMessageContaining("has no 'authorization_endpoint'");
        assertThatIOException().isThrownBy(() -> ProviderConfiguration.parse(bytes("<html>")));
    }
}
