package dev.inlay.component.rabbitmq.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.ConnectionFactory;
import dev.inlay.component.ComponentMetadata;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RabbitSettingsTests {

    private static final TestManifest MANIFEST = TestManifest.of("pubsub.rabbitmq");

    private static Settlement afterFailure(TestManifest manifest) {
        return RabbitSettings.of(manifest.context()).afterFailure();
    }

    @Test
    void aMessageWhoseHandlerFailedIsOnlyGivenUpIfTheManifestWantsIt() {
        assertThat(afterFailure(MANIFEST)).isEqualTo(Settlement.REQUEUE);
        assertThat(afterFailure(MANIFEST.with("requeueInFailure", "false"))).isEqualTo(Settlement.REJECT);
        assertThat(afterFailure(MANIFEST.with("enableDeadLetter", "true"))).isEqualTo(Settlement.REJECT);
        assertThat(afterFailure(MANIFEST.with("enableDeadLetter", "true").with("requeueInFailure", "true")))
                .isEqualTo(Settlement.REQUEUE);
        assertThat(afterFailure(MANIFEST.with("autoAck", "true"))).isEqualTo(Settlement.ACKNOWLEDGE);
    }

    @ParameterizedTest
    @CsvSource({
        "amqp://me:p%40ss@shop:1234/sales, shop, 1234, sales, me, p@ss",
        "amqp://shop, shop, 5672, /, guest, guest",
        "amqp://shop/, shop, 5672, /, guest, guest",
        "amqps://shop, shop, 5671, /, guest, guest"
    })
    void theAddressIsReadAsDaprReadsIt(
            String address, String host, int port, String virtualHost, String username, String password) {
        ConnectionFactory connections = ServerAddress.connections(
                MANIFEST.with("connectionString", address).context().metadata());

        assertThat(connections.getHost()).isEqualTo(host);
        assertThat(connections.getPort()).isEqualTo(port);
        assertThat(connections.getVirtualHost()).isEqualTo(virtualHost);
        assertThat(connections.getUsername()).isEqualTo(username);
        assertThat(connections.getPassword()).isEqualTo(password);
    }

    @Test
    void theAddressMayHaveAnyCharacters() {
        ConnectionFactory connections =
                ServerAddress.connections(MANIFEST.with("connectionString", "amqp://j%C3%BC:a:%C3%A4+@shop/b%C3%BCro")
                        .context()
                        .metadata());

        assertThat(connections.getUsername()).isEqualTo("jü");
        assertThat(connections.getPassword()).isEqualTo("a:ä+");
        assertThat(connections.getVirtualHost()).isEqualTo("büro");
    }

    @Test
    void theAddressMayHaveFieldsOfItsOwn() {
        ConnectionFactory connections = ServerAddress.connections(MANIFEST.with("hostname", "shop:1234")
                .with("username", "me")
                .with("password", "secret")
                .context()
                .metadata());

        assertThat(connections.getHost()).isEqualTo("shop");
        assertThat(connections.getPort()).isEqualTo(1234);
        assertThat(connections.getPassword()).isEqualTo("secret");
    }

    @ParameterizedTest
    @CsvSource({
        "amqp://shop, publisherConfirm, false",
        "amqp://shop, hostname, other",
        "amqp://me:secret@shop, username, you",
        "amqp://me:secret@shop, password, hidden",
        "amqp://shop, caCert, hidden",
        "amqps://shop, clientKey, hidden"
    })
    void aFieldWithoutEffectIsNamed(String address, String field, String value) {
        TestManifest manifest = MANIFEST.with("connectionString", address);

        assertThat(unusedFields(manifest)).isEmpty();
        assertThat(unusedFields(manifest.with(field, value)))
                .singleElement()
                .asString()
                .startsWith("metadata field '" + field + "' has no effect")
                .doesNotContain("hidden");
    }

    private static List<String> unusedFields(TestManifest manifest) {
        ComponentMetadata metadata = manifest.context().metadata();
        return UnusedFields.of(metadata, ServerAddress.connections(metadata));
    }

    @Test
    void theHeartbeatOfTheAddressIsUsed() {
        TestManifest manifest = MANIFEST.with("connectionString", "amqp://shop/sales?heartbeat=7");

        assertThat(ServerAddress.connections(manifest.context().metadata()).getRequestedHeartbeat())
                .isEqualTo(7);
    }

    @Test
    void anInvalidAddressIsReportedWithoutThePassword() {
        assertThatThrownBy(() -> MANIFEST.with("connectionString", "http://me:secret@shop")
                        .create(MessageBroker.class))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageContaining("connectionString")
                .hasMessageNotContaining("secret");
    }
}
