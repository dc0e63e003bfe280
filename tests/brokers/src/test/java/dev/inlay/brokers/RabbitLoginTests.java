package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.component.LoginRefusedException;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.testkit.component.TestManifest;
import java.net.URI;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(SharedRabbit.class)
class RabbitLoginTests {

    private final RabbitServer server;

    RabbitLoginTests(RabbitServer server) {
        this.server = server;
    }

    @ParameterizedTest
    @CsvSource({"wr0ng, '', ACCESS_REFUSED", "guest, /missing, NOT_ALLOWED"})
    void a_wrong_password_or_virtual_host_is_a_refused_login(String password, String virtualHost, String reason) {
        String uri = "amqp://guest:" + password + "@127.0.0.1:"
                + URI.create(server.uri()).getPort() + virtualHost;
        MessageBroker broker =
                TestManifest.of("pubsub.rabbitmq").with("connectionString", uri).create(MessageBroker.class);

        assertThat(failureOf(broker.init()))
                .hasMessageContaining(reason)
                .hasMessageNotContaining("wr0ng")
                .matches(LoginRefusedException::isCauseOf);
        await(broker.close());
    }
}
