package dev.inlay.component.mqtt.internal;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.ComponentContext;
import dev.inlay.testkit.component.TestManifest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

class MqttConnectionTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final byte[] CONNACK = {0x20, 2, 0, 0};

    @Test
    void a_connection_that_is_dropped_while_it_opens_ends_when_the_server_accepts_it() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            server.setSoTimeout((int) LIMIT.toMillis());
            ComponentContext context = TestManifest.of("pubsub.mqtt3")
                    .with("url", "tcp://127.0.0.1:" + server.getLocalPort())
                    .with("consumerID", "shop")
                    .with("keepAlive", "1h")
                    .context();
            MqttSettings settings = MqttSettings.ofBroker(context);
            MqttConnection connection = new MqttConnection(
                    new MqttServer(settings.url(), context.metadata()), settings, context.time(), "shop");
            connection.open(Mono.empty(), null);

            try (Socket client = server.accept()) {
                client.getInputStream().readNBytes(1);
                connection.drop();
                client.getOutputStream().write(CONNACK);

                assertThatThrownBy(() -> connection.whenEnded().block(LIMIT)).hasMessageContaining("is lost");
            }
        }
    }
}
