package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.encryption.AesKey;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.Mockito;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Events that the broker does not accept for long, although it accepts others. */
class RejectedEventsTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final DriverManagerDataSource source =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final JdbcTemplate table = new JdbcTemplate(source);
    private final JdbcDatabase database = new JdbcDatabase(source, false, true);
    private final List<String> published = new CopyOnWriteArrayList<>();
    private volatile boolean accepts;
    private final OutboxRelay relay = new OutboxRelay(
            database,
            new OutboxSettings("shop", "inlay_outbox", any -> true, Duration.ofSeconds(1), pubsub -> false),
            broker()::publish,
            TimeSource.of(clock));

    /** Does not accept the event {@code refused} at first. */
    private RawPublishClient broker() {
        RawPublishClient broker = Mockito.mock(RawPublishClient.class);
        Mockito.when(broker.publish(Mockito.any()))
                .thenAnswer(call -> Mono.fromRunnable(() -> {
                    String event =
                            new String(call.<PublishRequest>getArgument(0).data(), StandardCharsets.UTF_8);
                    if (event.equals("refused") && !accepts) {
                        throw new IllegalStateException("too large");
                    }
                    published.add(event);
                }));
        return broker;
    }

    @BeforeEach
    void refuseAnEvent() {
        relay.start().block(LIMIT);
        publish("refused", "a");
        publish("next", "a");
        publish("other", "b");
        awaitWithTime(() -> {
            publish("other", "b");
            return rejected() == 1;
        });
    }

    @AfterEach
    void stop() {
        database.close();
    }

    @Test
    void the_events_with_the_same_key_wait_until_the_broker_accepts_it() {
        publish("last", "a");
        accepts = true;

        awaitWithTime(() -> published.contains("last"));

        assertThat(published).filteredOn(event -> !event.equals("other")).containsExactly("refused", "next", "last");
    }

    @Test
    void a_row_whose_encryption_key_is_missing_is_kept_and_holds_up_no_other_key() {
        Keyring former = Keyring.of(AesKey.of("0f".repeat(32)), List.of());
        table.update(
                "UPDATE inlay_outbox SET rejected = 0, metadata = ?, data = ? WHERE rejected = 1",
                former.encrypt("{}"),
                former.encrypt("refused".getBytes(StandardCharsets.UTF_8)));
        accepts = true;

        awaitWithTime(() -> {
            publish("other", "b");
            return rejected() == 1;
        });

        assertThat(published).containsOnly("other");
        assertThat(table.queryForObject("SELECT error FROM inlay_outbox WHERE rejected = 1", String.class))
                .contains("inlay.encryption.key");
    }

    @Test
    void the_events_with_the_same_key_go_on_when_it_is_deleted() {
        assertThat(published).containsOnly("other");
        table.update("DELETE FROM inlay_outbox WHERE rejected = 1");

        awaitWithTime(() -> published.contains("next"));

        assertThat(published).doesNotContain("refused");
    }

    private void publish(String event, String key) {
        PublishRequest request = new PublishRequest(
                "pubsub",
                "orders",
                event.getBytes(StandardCharsets.UTF_8),
                "text/plain",
                Map.of("partitionKey", key),
                MessageHeaders.empty());
        new TransactionTemplate(new JdbcTransactionManager(source))
                .executeWithoutResult(transaction -> relay.store(request).block(LIMIT));
    }

    private long rejected() {
        Long count = table.queryForObject("SELECT COUNT(*) FROM inlay_outbox WHERE rejected = 1", Long.class);
        return count == null ? 0 : count;
    }

    /** Waits while the relay's time passes in steps. */
    private void awaitWithTime(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(20)).atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(Duration.ofMillis(500));
            return condition.call();
        });
    }
}
