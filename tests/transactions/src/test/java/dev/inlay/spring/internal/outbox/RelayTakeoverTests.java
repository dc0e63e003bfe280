package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Two instances share a table. Each has a clock of its own, so that one can stall while the other goes on. */
class RelayTakeoverTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final DriverManagerDataSource source =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final JdbcDatabase database = new JdbcDatabase(source, false, true);
    private final List<String> published = new CopyOnWriteArrayList<>();

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void another_instance_goes_on_for_a_stalled_one_which_then_repeats_none_of_its_events() {
        VirtualTimeScheduler stalledClock = VirtualTimeScheduler.create();
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        Sinks.Empty<Void> confirmation = Sinks.empty();
        OutboxRelay stalled = start(stalledClock, confirmation.asMono());
        OutboxRelay other = start(clock, Mono.empty());
        commit(stalled, "created", "paid");
        await().atMost(LIMIT).until(() -> published.contains("created"));

        commit(other, "shipped");
        await().pollInterval(Duration.ofMillis(20)).atMost(LIMIT).until(() -> {
            clock.advanceTimeBy(Duration.ofMillis(500));
            return published.contains("shipped");
        });
        stalledClock.advanceTimeBy(RelayLease.EXPIRY);
        confirmation.tryEmitEmpty();
        stalled.stop().block(LIMIT);
        other.stop().block(LIMIT);

        assertThat(published).containsExactly("created", "created", "paid", "shipped");
    }

    private OutboxRelay start(VirtualTimeScheduler clock, Mono<Void> confirmation) {
        OutboxRelay relay = new OutboxRelay(
                database,
                new OutboxSettings("shop", "inlay_outbox", any -> true, Duration.ofSeconds(1), pubsub -> false),
                event -> Mono.fromRunnable(() -> published.add(new String(event.data(), StandardCharsets.UTF_8)))
                        .then(confirmation),
                TimeSource.of(clock));
        relay.start().block(LIMIT);
        return relay;
    }

    private void commit(OutboxRelay relay, String... events) {
        new TransactionTemplate(new JdbcTransactionManager(source)).executeWithoutResult(transaction -> {
            for (String event : events) {
                relay.store(new PublishRequest(
                                "pubsub",
                                "orders",
                                event.getBytes(StandardCharsets.UTF_8),
                                "text/plain",
                                Map.of("partitionKey", "order-1"),
                                MessageHeaders.empty()))
                        .block(LIMIT);
            }
        });
    }
}
