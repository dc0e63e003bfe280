package dev.inlay.controlplane.dashboard.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ActuatorTests {

    private static Actuator actuator(String address, Map<String, String> environment) {
        return new Actuator(address, name -> environment.getOrDefault(name, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/", "/inlaydashboard"})
    void aPathStaysOneParameter(String suffix) {
        Actuator.Request request =
                actuator("https://shop_1/actuator" + suffix, Map.of()).wrap(HttpVerb.GET, "/a%2Fb?c=d&path=e", null);

        assertThat(request.url())
                .isEqualTo("https://shop_1/actuator/inlaydashboard?path=%2Fa%252Fb%3Fc%3Dd%26path%3De");
        assertThat(request.headers()).doesNotContainKey("Authorization");
    }

    @Test
    void theLoginComesFromTheEnvironment() {
        assertThat(actuator("http://shop", Map.of(Actuator.USERNAME, "a", Actuator.PASSWORD, "b"))
                        .wrap(HttpVerb.GET, "/", null)
                        .headers())
                .containsEntry("Authorization", "Basic YTpi");
        assertThat(actuator("http://shop", Map.of(Actuator.TOKEN, "t\n"))
                        .wrap(HttpVerb.DELETE, "/", null)
                        .headers())
                .containsEntry("Authorization", "Bearer t");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop:8080/secret",
                "ftp://shop/secret",
                "http://ann:secret@shop",
                "http://ann:a secret@shop",
                "http://shop?secret"
            })
    void anInvalidAddressIsRefusedAndNotRepeated(String address) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> actuator(address, Map.of()))
                .withMessageContaining("expected")
                .withMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, 401, INLAY_ACTUATOR_PASSWORD",
        "GET, 302, a login page",
        "GET, 404, exposure.include",
        "GET, 200, has no endpoint",
        "POST, 403, CSRF",
        "DELETE, 405, is read-only"
    })
    void anAnswerOfTheApplicationIsExplained(String method, int status, String explanation) {
        Actuator actuator = actuator("http://shop/actuator", Map.of());
        Actuator.Request request = actuator.wrap(new HttpVerb(method), "/", null);
        RuntimeApi.Answer page = new RuntimeApi.Answer(status, "<html>".getBytes(StandardCharsets.UTF_8), null);

        assertThatIllegalStateException()
                .isThrownBy(() -> actuator.unwrap(request, page))
                .withMessageContaining(explanation);
    }
}
