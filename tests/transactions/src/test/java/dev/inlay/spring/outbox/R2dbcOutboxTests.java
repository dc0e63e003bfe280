package dev.inlay.spring.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.internal.transaction.R2dbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.outbox.R2dbcShop.Orders;
import dev.inlay.time.TimeSource;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.ConnectionPoolConfiguration;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.R2dbcTransientResourceException;
import io.r2dbc.spi.Statement;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.r2dbc.core.DatabaseClient;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

class R2dbcOutboxTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Applications applications = new Applications();
    private final TestBroker broker = applications.broker;
    private ConfigurableApplicationContext shop;

    @BeforeEach
    void start() {
        String url = "--spring.r2dbc.url=r2dbc:h2:mem:///" + UUID.randomUUID() + "?options=DB_CLOSE_DELAY=-1";
        shop = applications.start(R2dbcShop.class, Stream.of(url));
        shop.getBean(DatabaseClient.class)
                .sql("CREATE TABLE orders (id VARCHAR(100) PRIMARY KEY)")
                .then()
                .block(LIMIT);
    }

    @AfterEach
    void stop() {
        applications.close();
    }

    @Test
    void an_event_is_published_if_and_only_if_the_reactive_transaction_is_committed() {
        Orders orders = shop.getBean(Orders.class);
        broker.rejects = message -> true;

        orders.place("1").block(LIMIT);
        assertThatExceptionOfType(IllegalStateException.class)
                .isThrownBy(() -> orders.fail("2").block(LIMIT));
        orders.place("3").block(LIMIT);
        broker.rejects = message -> false;

        await().atMost(LIMIT).untilAsserted(() -> assertThat(broker.events()).containsExactly("1", "3"));
        shop.getBean(PublishClient.class).publish("pubsub", "orders", "at once").block(LIMIT);
        assertThat(broker.events()).endsWith("at once");
    }

    @Test
    void a_statement_fails_if_the_database_does_not_respond() {
        ConnectionFactory silent = Mockito.mock(ConnectionFactory.class);
        Mockito.when(silent.create()).thenAnswer(call -> Mono.never());
        Mockito.when(silent.getMetadata()).thenReturn(() -> "H2");

        StepVerifier.withVirtualTime(() -> new R2dbcDatabase(silent, TimeSource.of(Schedulers.parallel()))
                        .update("DELETE FROM orders", Map.of()))
                .thenAwait(SqlDatabase.TIMEOUT)
                .verifyError(TimeoutException.class);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_pool_does_not_keep_a_connection_to_a_server_that_is_read_only_or_silent(boolean isReadOnly) {
        AtomicBoolean isOpen = new AtomicBoolean(true);
        AtomicInteger executions = new AtomicInteger();
        Statement statement = Mockito.mock(Statement.class);
        Mockito.when(statement.execute()).thenAnswer(call -> {
            executions.incrementAndGet();
            return isReadOnly ? Mono.error(new R2dbcTransientResourceException("read-only", "25006")) : Mono.never();
        });
        Connection connection = Mockito.mock(Connection.class);
        Mockito.when(connection.createStatement(Mockito.any())).thenReturn(statement);
        Mockito.when(connection.validate(Mockito.any())).thenAnswer(call -> Mono.fromSupplier(isOpen::get));
        Mockito.when(connection.close()).thenAnswer(call -> Mono.fromRunnable(() -> isOpen.set(false)));
        ConnectionFactory server = Mockito.mock(ConnectionFactory.class);
        Mockito.when(server.create()).thenAnswer(call -> Mono.just(connection));
        Mockito.when(server.getMetadata()).thenReturn(() -> "PostgreSQL");
        ConnectionPool pool = new ConnectionPool(
                ConnectionPoolConfiguration.builder(server).initialSize(0).build());
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();

        CompletableFuture<Long> update = new R2dbcDatabase(pool, TimeSource.of(clock))
                .update("DELETE FROM orders", Map.of())
                .toFuture();
        await().atMost(LIMIT).until(() -> executions.get() > 0);
        await().atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(isReadOnly ? Duration.ZERO : SqlDatabase.TIMEOUT);
            return update.isCompletedExceptionally();
        });

        assertThat(isOpen).isFalse();
        pool.dispose();
    }

    @Test
    void the_inbox_knows_an_event_after_the_commit_of_the_reactive_transaction_that_handled_it() {
        Orders orders = shop.getBean(Orders.class);

        assertThat(orders.receive("event", "1").block(LIMIT)).isTrue();
        assertThat(orders.receive("event", "2").block(LIMIT)).isFalse();
        assertThatExceptionOfType(RuntimeException.class)
                .isThrownBy(() -> orders.receive("other", "1").block(LIMIT));
        assertThat(orders.receive("other", "3").block(LIMIT)).isTrue();
    }

    private List<String> committedOrders() {
        return shop.getBean(DatabaseClient.class)
                .sql("SELECT id FROM orders")
                .mapValue(String.class)
                .all()
                .collectList()
                .block(LIMIT);
    }

    @Test
    void a_checked_exception_of_a_service_does_not_leave_its_event_in_the_inbox() {
        Orders orders = shop.getBean(Orders.class);

        StepVerifier.create(orders.failChecked("failed", "lost"))
                .expectErrorSatisfies(error -> assertThat(error)
                        .isInstanceOf(IllegalStateException.class)
                        .hasCauseInstanceOf(IOException.class))
                .verify(LIMIT);
        StepVerifier.create(orders.failChecked("", "without inbox"))
                .expectError(IOException.class)
                .verify(LIMIT);
        StepVerifier.create(orders.tolerate("tolerated", "listed"))
                .expectError(IOException.class)
                .verify(LIMIT);

        assertThat(orders.receive("failed", "again").block(LIMIT)).isTrue();
        assertThat(orders.receive("tolerated", "twice").block(LIMIT)).isFalse();
        assertThat(committedOrders()).containsExactlyInAnyOrder("without inbox", "listed", "again");
    }
}
