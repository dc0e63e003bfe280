package dev.inlay.spring.internal.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.PublishOptions;
import dev.inlay.spring.outbox.Applications;
import dev.inlay.spring.outbox.JpaShop.Orders;
import dev.inlay.testkit.process.TcpProxy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.NestedRuntimeException;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import reactor.core.publisher.Mono;

class MariaDbOutboxTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private int port;
    private MariaDbServer server;

    @BeforeEach
    void startServer() {
        server = new MariaDbServer(folder);
        port = server.port();
    }

    @AfterEach
    void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    /** The text in the tables of this server is Latin by default. */
    @Test
    void the_outbox_and_the_inbox_work_with_any_text() {
        try (Applications applications = new Applications()) {
            Orders orders = applications
                    .startJpa(
                            "--spring.datasource.url=" + MariaDbServer.url(port),
                            "--spring.datasource.username=root",
                            "--spring.jpa.hibernate.ddl-auto=create")
                    .getBean(Orders.class);
            PublishOptions tokyo = PublishOptions.DEFAULT.withKey("東京");

            orders.place("1", tokyo);
            assertThatExceptionOfType(IllegalStateException.class).isThrownBy(() -> orders.fail("2", tokyo));
            orders.place("3", tokyo);

            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(applications.broker.events()).containsExactly("1", "3"));
            assertThat(applications.broker.messages.get(0).key()).isEqualTo("東京");
            assertThat(orders.receive("event", "4")).isTrue();
            assertThat(orders.receive("event", "5")).isFalse();
            assertThat(orders.receive("EVENT", "6")).isTrue();
        }
    }

    @Test
    void a_statement_fails_if_the_server_has_vanished() throws IOException {
        try (TcpProxy proxy = TcpProxy.to(port)) {
            SingleConnectionDataSource source =
                    new SingleConnectionDataSource(MariaDbServer.url(proxy.port()), "root", "", true);
            try (JdbcDatabase database = new JdbcDatabase(source, false, true, Duration.ofMillis(500))) {
                Mono<Long> statement = database.update("SET @number = 1", Map.of());
                statement.block(LIMIT);
                proxy.silencePresent();

                assertThatExceptionOfType(NestedRuntimeException.class).isThrownBy(() -> statement.block(LIMIT));
            } finally {
                source.destroy();
            }
        }
    }
}
