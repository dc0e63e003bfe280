package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/** A backlog of large events is worked off in limited memory. */
class LargeEventsTests {

    private static final int SIZE = 900_000;
    private static final int EVENTS = 25;

    private final List<Runnable> roundTimeouts = new ArrayList<>();
    private final SingleConnectionDataSource source =
            new SingleConnectionDataSource("jdbc:h2:mem:" + UUID.randomUUID(), true);
    private final JdbcDatabase jdbc = new JdbcDatabase(source, false, true);
    private final OutboxTable table = new OutboxTable(
            synchronous(jdbc),
            new OutboxSettings("shop", "inlay_outbox", any -> true, Duration.ofSeconds(1), any -> false));
    private final List<Integer> sent = new ArrayList<>();

    /** So that a round has ended when the call that starts it returns. */
    private static SqlDatabase synchronous(SqlDatabase database) {
        return Mockito.mock(SqlDatabase.class, call -> {
            Object result = AdditionalAnswers.delegatesTo(database).answer(call);
            return result instanceof Mono<?> later ? Mono.fromCallable(later::block) : result;
        });
    }

    @BeforeEach
    void storeBacklog() {
        table.initialize().block();
        // The first read asks for the product on another thread.
        table.next("pubsub", 0, Map.of()).block();
        for (int i = 0; i < EVENTS; i++) {
            byte[] data = new byte[SIZE];
            data[0] = (byte) i;
            PublishRequest event =
                    new PublishRequest("pubsub", "orders", data, "text/plain", Map.of(), MessageHeaders.empty());
            table.add(event, Instant.EPOCH).block();
        }
    }

    @AfterEach
    void stop() {
        jdbc.close();
        source.destroy();
    }

    private ComponentRelay relay(Mono<Void> confirmation) {
        RelayLease lease = Mockito.mock(RelayLease.class);
        Mockito.when(lease.isHeld()).thenReturn(true);
        Function<PublishRequest, Mono<Void>> broker = event -> {
            sent.add((int) event.data()[0]);
            return confirmation;
        };
        Scheduler clock = Mockito.mock(Scheduler.class);
        Mockito.when(clock.schedule(Mockito.any(), Mockito.anyLong(), Mockito.any()))
                .thenAnswer(call -> {
                    if (call.<TimeUnit>getArgument(2).toSeconds(call.<Long>getArgument(1)) == 1) {
                        roundTimeouts.add(call.getArgument(0));
                    }
                    return Disposables.single();
                });
        return new ComponentRelay("pubsub", table, lease, broker, TimeSource.of(clock));
    }

    private void assertAllPublished() {
        assertThat(sent).isEqualTo(IntStream.range(0, EVENTS).boxed().toList());
        assertThat(table.count().block()).isEmpty();
    }

    @Test
    void a_slow_broker_gets_no_more_than_the_limit_until_it_confirms() {
        Sinks.Empty<Void> confirmation = Sinks.empty();
        ComponentRelay relay = relay(confirmation.asMono());

        relay.wake();
        assertThat(sent).hasSize(OutboxTable.BATCH_BYTES / SIZE);
        for (int round = 0; round < roundTimeouts.size(); round++) {
            roundTimeouts.get(round).run();
            relay.wake();
        }
        assertThat(sent.size() * SIZE)
                .isBetween(
                        ComponentRelay.MAX_BYTES_IN_PROGRESS,
                        ComponentRelay.MAX_BYTES_IN_PROGRESS + OutboxTable.BATCH_BYTES);

        confirmation.tryEmitEmpty();
        relay.wake();

        assertAllPublished();
    }

    @Test
    void small_events_keep_their_place_among_large_ones() {
        new JdbcTemplate(source).update("UPDATE inlay_outbox SET data = SUBSTRING(data, 1, 1) WHERE MOD(id, 3) > 0");

        relay(Mono.empty()).wake();

        assertAllPublished();
    }

    @Test
    void rejected_events_are_retried_past_the_first_batch() {
        new JdbcTemplate(source).update("UPDATE inlay_outbox SET rejected = 1");

        relay(Mono.empty()).retryRejected().block();

        assertAllPublished();
    }
}
