package dev.inlay.spring.internal.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.outbox.Applications;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.spring.outbox.TestBroker;
import dev.inlay.time.TimeSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class FailoverTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    /** PostgreSQL refuses writes and later accepts them again, but only on new connections, as after its address has moved. */
    @Test
    void the_outbox_and_the_inbox_lose_nothing_while_the_server_is_read_only_and_go_on_after_it() throws IOException {
        try (EmbeddedPostgres server = EmbeddedPostgres.builder()
                        .setPGStartupWait(Duration.ofMinutes(1))
                        .start();
                Applications applications = new Applications()) {
            JdbcTemplate admin = new JdbcTemplate(server.getPostgresDatabase());
            admin.execute("CREATE DATABASE shop");
            ConfigurableApplicationContext shop = applications.start(
                    JobOutboxTests.Application.class,
                    Stream.of(
                            Applications.WITHOUT_R2DBC,
                            "--spring.datasource.url=" + server.getJdbcUrl("postgres", "shop")));
            TestBroker broker = applications.broker;
            PublishClient publish = shop.getBean(PublishClient.class);
            Inbox inbox = shop.getBean(Inbox.class);
            TransactionTemplate transaction = shop.getBean(TransactionTemplate.class);
            HikariDataSource pool = shop.getBean(HikariDataSource.class);
            JdbcTemplate database = new JdbcTemplate(server.getDatabase("postgres", "shop"));
            broker.rejects = message -> true;
            transaction.executeWithoutResult(status -> {
                assertThat(inbox.firstTime("before")).isTrue();
                for (String event : new String[] {"1", "2"}) {
                    publish.blocking().publish("pubsub", "orders", event, PublishOptions.DEFAULT.withKey("shop"));
                }
            });

            awaitFull(pool);
            admin.execute("ALTER DATABASE shop SET default_transaction_read_only = on");
            pool.getHikariPoolMXBean().softEvictConnections();
            assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(() -> transaction.execute(status -> inbox.firstTime("during")));
            assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(() -> transaction.executeWithoutResult(
                            status -> publish.blocking().publish("pubsub", "orders", "refused")));
            awaitFull(pool);
            admin.execute("ALTER DATABASE shop RESET default_transaction_read_only");
            broker.rejects = message -> false;

            await().atMost(LIMIT)
                    .untilAsserted(
                            () -> assertThat(database.queryForObject("SELECT COUNT(*) FROM inlay_outbox", Long.class))
                                    .isZero());
            assertThat(broker.events()).containsExactly("1", "2");
            // A connection that the outbox has not come across is the application's concern.
            pool.getHikariPoolMXBean().softEvictConnections();
            transaction.executeWithoutResult(status -> {
                assertThat(inbox.firstTime("before")).isFalse();
                assertThat(inbox.firstTime("during")).isTrue();
            });
        }
    }

    @Test
    void statements_that_time_out_behind_a_lock_leave_no_server_processes() throws IOException, SQLException {
        try (EmbeddedPostgres server =
                        EmbeddedPostgres.builder().setPGStartupWait(LIMIT).start();
                Connection holder = server.getPostgresDatabase().getConnection();
                Statement statement = holder.createStatement();
                JdbcDatabase database =
                        new JdbcDatabase(server.getPostgresDatabase(), false, true, Duration.ofSeconds(6))) {
            JdbcTemplate admin = new JdbcTemplate(server.getPostgresDatabase());
            admin.execute("CREATE TABLE lease (id int)");
            statement.execute("BEGIN; LOCK TABLE lease");

            assertThatExceptionOfType(DataAccessException.class)
                    .isThrownBy(
                            () -> database.update("DELETE FROM lease", Map.of()).block(LIMIT));

            assertThat(admin.queryForList("SELECT pid FROM pg_stat_activity WHERE wait_event_type = 'Lock'"))
                    .isEmpty();
        }
    }

    private static void awaitFull(HikariDataSource pool) {
        await().atMost(LIMIT)
                .until(() -> pool.getHikariPoolMXBean().getTotalConnections() == pool.getMaximumPoolSize());
    }

    @Test
    void an_event_is_published_although_a_standby_has_given_it_the_id_of_one_that_could_not_be_deleted() {
        DataSource source = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        JdbcTemplate sql = new JdbcTemplate(source);
        OutboxSettings settings =
                new OutboxSettings("shop", "inlay_outbox", any -> true, Duration.ofSeconds(1), any -> false);
        TimeSource time = TimeSource.of(VirtualTimeScheduler.create());
        List<String> published = new CopyOnWriteArrayList<>();
        try (JdbcDatabase database = new JdbcDatabase(source, false, true)) {
            OutboxTable table = Mockito.spy(new OutboxTable(database, settings));
            table.initialize().block(LIMIT);
            RelayLease lease = new RelayLease(database, settings, time);
            lease.renew().block(LIMIT);
            for (String event : List.of("replicated", "not replicated")) {
                table.add(
                                new PublishRequest(
                                        "pubsub",
                                        "orders",
                                        event.getBytes(UTF_8),
                                        "text/plain",
                                        Map.of("partitionKey", "shop"),
                                        MessageHeaders.empty()),
                                time.now())
                        .block(LIMIT);
            }
            Mono<Void> failover = Mono.defer(() -> {
                sql.update("UPDATE inlay_outbox SET data = ? WHERE id = 2", (Object) "new".getBytes(UTF_8));
                return Mono.error(new DataAccessResourceFailureException("the server is gone"));
            });
            Mockito.doReturn(failover).doCallRealMethod().when(table).delete(Mockito.any());
            ComponentRelay relay = new ComponentRelay(
                    "pubsub",
                    table,
                    lease,
                    event -> Mono.fromRunnable(() -> published.add(new String(event.data(), UTF_8))),
                    time);

            await().atMost(LIMIT).untilAsserted(() -> {
                relay.wake();
                assertThat(sql.queryForObject("SELECT COUNT(*) FROM inlay_outbox", Long.class))
                        .isZero();
            });

            assertThat(published).containsExactly("replicated", "not replicated", "new");
        }
    }
}
