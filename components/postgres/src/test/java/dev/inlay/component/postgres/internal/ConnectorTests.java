package dev.inlay.component.postgres.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.Component;
import dev.inlay.internal.sql.ConnectionSource.Login;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ConnectorTests {

    /** As a proxy does whose server is down. */
    @Test
    void aConnectionThatIsClosedRightAfterItWasAcceptedFailsBeforeTheTimeout() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(60_000);
            Component store = TestManifest.of("lock.postgresql")
                    .with("connectionString", "postgres://shop@127.0.0.1:" + server.getLocalPort() + "/shop")
                    .with("timeout", "10m")
                    .create(Component.class);
            CompletableFuture<Void> init = store.init().toFuture();
            try {
                server.accept().close();

                assertThat(init)
                        .failsWithin(Duration.ofMinutes(1))
                        .withThrowableThat()
                        .havingCause()
                        .isInstanceOfSatisfying(
                                DatabaseException.class,
                                failure -> assertThat(failure.isRetryable()).isTrue());
            } finally {
                Calls.await(store.close());
            }
        }
    }

    @Test
    void aDataSourceWithoutATimeoutHoldsUpNoLaterLogin() {
        CompletableFuture<Void> response = new CompletableFuture<>();
        Login silent = new Login(
                "",
                new Properties(),
                (url, properties) -> {
                    response.join();
                    throw new SQLException("refused");
                },
                List.of());
        PostgresConnector connector = new PostgresConnector(
                "db",
                () -> List.of(new PostgresConnector.Host("db", silent, silent)),
                Duration.ofMillis(300),
                Map.of());

        try {
            assertThatThrownBy(connector::open).hasMessageContaining("no response to the login");
        } finally {
            response.complete(null);
        }
    }

    @Test
    void theWrapperOfAwsGetsItsTimeoutsInMilliseconds() {
        Map<String, String> settings = ConnectionString.parse("jdbc:aws-wrapper:postgresql://db/shop?socketTimeout=5");

        Login login = new DriverProperties(settings, "shop", Duration.ofSeconds(20), true, 0, false)
                .hosts("db")
                .get(0)
                .direct();

        assertThat(login.url()).isEqualTo("jdbc:aws-wrapper:postgresql://db:5432/shop");
        assertThat(login.properties()).containsEntry("connectTimeout", "20000").containsEntry("socketTimeout", "20000");
    }
}
