package dev.inlay.component.mqtt.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.Component;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.testkit.component.TestManifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MqttSettingsTests {

    @ParameterizedTest
    @CsvSource({
        "tcp://mqtt_server, mqtt_server:1883, false",
        "MQTTS://shop:secret@example.test/, example.test:8883, true",
        "tls://[::1]:1884, [::1]:1884, true",
        "wss://example.test/mqtt?token=secret, example.test:443, true"
    })
    void the_address_of_a_url_has_no_credentials(String url, String address, boolean hasTls) {
        assertThat(ServerUrl.parse(url)).hasToString(address).returns(hasTls, ServerUrl::hasTls);
    }

    @Test
    void credentials_are_decoded() {
        assertThat(ServerUrl.parse("tcp://a%40b:c+d%2F:e@f@host"))
                .returns("a@b", ServerUrl::user)
                .returns("c+d/:e@f", ServerUrl::password);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"secret:1883", "http://secret", "tcp://a:1/secret@host", "tcp://a:secret%@b", "tcp://secret:0"})
    void an_invalid_url_is_refused_and_not_shown(String url) {
        assertThatThrownBy(() -> ServerUrl.parse(url))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource({"topic, a/#/b", "keepAlive, 0", "producerID, shop-consumer", "caCert, text"})
    void an_invalid_field_is_named(String field, String value) {
        assertThatThrownBy(() ->
                        binding().with("url", "ssl://host").with(field, value).create(Component.class))
                .hasMessageContaining("'" + field + "'");
    }

    @Test
    void sessions_have_the_client_ids_of_dapr() {
        var broker = TestManifest.of("pubsub.mqtt").with("url", "tcp://host").context();

        assertThat(MqttSettings.ofBroker(broker).sessionId())
                .isEqualTo(broker.app().appId());
        assertThat(MqttSettings.ofBinding(binding().context()).sessionId()).isEqualTo("shop-consumer");
    }

    @ParameterizedTest
    @CsvSource({"qos, 2", "backOffMaxRetries, 3", "caCert, text"})
    void a_field_without_effect_is_named_in_a_warning(String field, String value) {
        assertThat(MqttSettings.ofBinding(binding().with(field, value).context())
                        .warnings())
                .singleElement()
                .asString()
                .contains("'" + field + "'");
    }

    private static TestManifest binding() {
        return TestManifest.of("bindings.mqtt3")
                .with("url", "tcp://host")
                .with("topic", "orders")
                .with("consumerID", "shop");
    }
}
