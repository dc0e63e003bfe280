package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.outbox.Applications;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.spring.outbox.MissingTableException;
import dev.inlay.spring.outbox.TestBroker;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

/** An application with three databases, none of which is primary. */
class SeveralDatabasesTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();
    private final TestBroker broker = applications.broker;

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {

        private static DataSource database() {
            return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        }

        @Bean
        DataSource orders() {
            return database();
        }

        @Bean
        DataSource customers() {
            return database();
        }

        @Bean
        JdbcTransactionManager orderTransactions(DataSource orders) {
            return new JdbcTransactionManager(orders);
        }

        @Bean
        JdbcTransactionManager customerTransactions(DataSource customers) {
            return new JdbcTransactionManager(customers);
        }

        @Bean(defaultCandidate = false)
        DataSource bills() {
            return database();
        }

        @Bean(defaultCandidate = false)
        JdbcTransactionManager billTransactions(@Qualifier("bills") DataSource bills) {
            return new JdbcTransactionManager(bills);
        }
    }

    @AfterEach
    void stop() {
        applications.close();
    }

    private ConfigurableApplicationContext start(String... properties) {
        Stream<String> jdbcOnly = Stream.of(Applications.WITHOUT_R2DBC, "--spring.data.jpa.repositories.enabled=false");
        return applications.start(Application.class, Stream.concat(jdbcOnly, Stream.of(properties)));
    }

    private static void inTransaction(
            ConfigurableApplicationContext shop, String manager, Consumer<TransactionStatus> work) {
        new TransactionTemplate(shop.getBean(manager, JdbcTransactionManager.class)).executeWithoutResult(work);
    }

    private static @Nullable Long waiting(ConfigurableApplicationContext shop, String dataSource) {
        return new JdbcTemplate(shop.getBean(dataSource, DataSource.class))
                .queryForObject("SELECT COUNT(*) FROM inlay_outbox", Long.class);
    }

    @Test
    void an_event_is_stored_in_the_database_whose_transaction_publishes_it() {
        ConfigurableApplicationContext shop = start("--inlay.outbox.create-tables=true");
        PublishClient publish = shop.getBean(PublishClient.class);
        broker.rejects = message -> true;

        for (String manager : new String[] {"orderTransactions", "customerTransactions", "billTransactions"}) {
            inTransaction(shop, manager, transaction -> publish.blocking().publish("pubsub", "orders", manager));
            inTransaction(shop, manager, transaction -> {
                publish.blocking().publish("pubsub", "orders", "rolled back");
                transaction.setRollbackOnly();
            });
        }

        assertThat(waiting(shop, "orders")).isOne();
        assertThat(waiting(shop, "customers")).isOne();
        assertThat(waiting(shop, "bills")).isOne();
        broker.rejects = message -> false;
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(broker.events())
                        .containsExactlyInAnyOrder("orderTransactions", "customerTransactions", "billTransactions"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"customerTransactions", "billTransactions"})
    void an_event_is_not_published_without_a_table_that_the_transaction_includes(String manager) {
        ConfigurableApplicationContext shop = start();
        PublishClient publish = shop.getBean(PublishClient.class);

        assertThatExceptionOfType(MissingTableException.class)
                .isThrownBy(() -> inTransaction(
                        shop, manager, transaction -> publish.blocking().publish("pubsub", "orders", "1")))
                .withMessageContaining("inlay.outbox.create-tables=true");
        assertThat(broker.events()).isEmpty();
    }

    @Test
    void a_transaction_without_a_table_leaves_the_event_to_the_one_around_it() {
        ConfigurableApplicationContext shop = start();
        try (JdbcDatabase orders = new JdbcDatabase(shop.getBean("orders", DataSource.class), false, true)) {
            new OutboxTable(orders, new OutboxSettings("shop", "inlay_outbox", any -> true, LIMIT, any -> false))
                    .initialize()
                    .block(LIMIT);
        }
        PublishClient publish = shop.getBean(PublishClient.class);
        broker.rejects = message -> true;

        inTransaction(
                shop,
                "orderTransactions",
                outer -> inTransaction(
                        shop,
                        "customerTransactions",
                        inner -> publish.blocking().publish("pubsub", "orders", "1")));

        assertThat(waiting(shop, "orders")).isOne();
    }

    @Test
    void the_inbox_remembers_an_event_in_the_database_whose_transaction_handles_it() {
        ConfigurableApplicationContext shop = start("--inlay.outbox.create-tables=true");
        Inbox inbox = shop.getBean(Inbox.class);

        inTransaction(shop, "customerTransactions", transaction -> {
            assertThat(inbox.firstTime("1")).isTrue();
            assertThat(inbox.firstTime("1")).isFalse();
        });
        inTransaction(
                shop,
                "orderTransactions",
                transaction -> assertThat(inbox.firstTime("1")).isTrue());
    }
}
