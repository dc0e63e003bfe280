package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import java.time.Duration;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import reactor.core.publisher.Mono;

class SeveralReactiveDatabasesTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();
    private final TestBroker broker = applications.broker;
    private ConfigurableApplicationContext shop;

    @SpringBootConfiguration
    @EnableAutoConfiguration
    static class Application {

        private static ConnectionFactory database() {
            return ConnectionFactories.get("r2dbc:h2:mem:///" + UUID.randomUUID() + "?options=DB_CLOSE_DELAY=-1");
        }

        @Bean
        @Primary
        ConnectionFactory orders() {
            return database();
        }

        @Bean
        ConnectionFactory customers() {
            return database();
        }

        @Bean
        @Primary
        R2dbcTransactionManager primary(ConnectionFactory orders) {
            return new R2dbcTransactionManager(orders);
        }

        @Bean
        R2dbcTransactionManager second(@Qualifier("customers") ConnectionFactory customers) {
            return new R2dbcTransactionManager(customers);
        }
    }

    @AfterEach
    void stop() {
        applications.close();
    }

    private void start(String... properties) {
        shop = applications.start(Application.class, Stream.of(properties));
        shop.getBean(PublishClient.class);
        shop.getBean(ReactiveInbox.class);
    }

    /** Reads from the primary database first. */
    private <T> Mono<T> transaction(String manager, boolean commits, Mono<T> work) {
        return TransactionalOperator.create(shop.getBean(manager, R2dbcTransactionManager.class))
                .execute(transaction -> {
                    if (!commits) {
                        transaction.setRollbackOnly();
                    }
                    return shop.getBean(DatabaseClient.class)
                            .sql("SELECT 1")
                            .then()
                            .then(work);
                })
                .singleOrEmpty();
    }

    private Mono<Void> publish(String event) {
        return shop.getBean(PublishClient.class)
                .publish("pubsub", "orders", event, PublishOptions.DEFAULT.withKey("shop"));
    }

    @Test
    void the_outbox_and_the_inbox_write_in_the_innermost_transaction() {
        start("--inlay.outbox.create-tables=true");
        Mono<Boolean> firstTime = shop.getBean(ReactiveInbox.class).firstTime("1");

        assertThat(transaction("second", false, publish("rolled back").then(firstTime))
                        .block(LIMIT))
                .isTrue();
        transaction("primary", true, transaction("second", false, publish("rolled back")))
                .block(LIMIT);
        transaction("second", true, transaction("primary", false, publish("rolled back")))
                .block(LIMIT);
        assertThat(transaction("second", true, publish("second").then(firstTime))
                        .block(LIMIT))
                .isTrue();
        transaction("primary", true, publish("primary")).block(LIMIT);

        assertThat(transaction("second", true, firstTime).block(LIMIT)).isFalse();
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(broker.events()).containsExactlyInAnyOrder("primary", "second"));
    }

    @Test
    void an_event_is_not_lost_after_the_commit_or_in_a_second_database_without_an_outbox() {
        start();
        TransactionSynchronization late = new TransactionSynchronization() {
            @Override
            public Mono<Void> afterCommit() {
                return publish("after the commit");
            }
        };

        assertThatExceptionOfType(MissingTableException.class)
                .isThrownBy(
                        () -> transaction("second", true, publish("refused")).block(LIMIT));
        transaction(
                        "primary",
                        true,
                        TransactionSynchronizationManager.forCurrentTransaction()
                                .doOnNext(current -> current.registerSynchronization(late)))
                .block(LIMIT);

        await().atMost(LIMIT).untilAsserted(() -> assertThat(broker.events()).containsExactly("after the commit"));
    }
}
