package dev.inlay.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Events that arrive before their transactions, or have none. */
class StateOutboxRelayTests {

    private static final StoredValue COMMITTED = new StoredValue(StateValue.json(new byte[] {'0'}), null);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final StateFixture fixture = new StateFixture();
    private final List<String> topics = new ArrayList<>();

    @Test
    void an_event_waits_for_its_transaction() {
        CompletableFuture<Void> delivery = deliver("outbox-1", false);
        assertThat(topics).isEmpty();

        fixture.store.values.put("outbox-1", COMMITTED);
        clock.advanceTimeBy(Duration.ofMillis(20));

        assertThat(delivery).isCompleted();
        assertThat(topics).containsExactly("orders");
        assertThat(fixture.store.values).isEmpty();
    }

    @Test
    void an_event_without_transaction_does_not_delay_others_and_is_discarded_after_an_hour() {
        CompletableFuture<Void> first = deliver("outbox-1", false);
        clock.advanceTimeBy(Duration.ofSeconds(10));
        assertThat(first).isCompleted();
        assertThat(topics).containsExactly("internal");

        clock.advanceTimeBy(Duration.ofHours(1));
        CompletableFuture<Void> last = deliver("outbox-1", false);
        clock.advanceTimeBy(Duration.ofSeconds(10));
        assertThat(last).isCompleted();
        assertThat(topics).hasSize(1);
    }

    @Test
    void an_event_without_transaction_is_discarded_early_if_the_store_says_so() {
        CompletableFuture<Void> delivery = deliver("outbox-1", true);
        clock.advanceTimeBy(Duration.ofSeconds(10));
        assertThat(delivery).isCompleted();
        assertThat(topics).isEmpty();
    }

    /** As when the connection to the broker breaks before the acknowledgement. */
    @Test
    void an_event_that_comes_again_after_it_was_published_is_no_error() {
        fixture.store.values.put("outbox-1", COMMITTED);
        assertThat(deliver("outbox-1", true)).isCompleted();

        try (LogLines lines = new LogLines(StateOutboxRelay.class)) {
            CompletableFuture<Void> again = deliver("outbox-1", true);
            clock.advanceTimeBy(Duration.ofSeconds(10));

            assertThat(again).isCompleted();
            assertThat(lines.at(Level.ERROR)).isEmpty();
            assertThat(lines.at(Level.WARN)).singleElement().asString().contains("or it was published before");
        }
        assertThat(topics).containsExactly("orders");
    }

    @Test
    void an_event_returns_to_the_broker_while_the_store_cannot_be_read() {
        for (int attempt = 0; attempt < 20; attempt++) {
            fixture.store.next(new IOException("connection refused"));
        }
        CompletableFuture<Void> delivery = deliver("outbox-1", true);
        clock.advanceTimeBy(Duration.ofSeconds(10));
        assertThat(delivery).isCompletedExceptionally();
    }

    @Test
    void a_message_cannot_delete_other_keys() {
        fixture.store.values.put("app||balance", COMMITTED);
        assertThat(deliver("app||balance", false)).isCompleted();
        assertThat(fixture.store.values).containsKey("app||balance");
        assertThat(topics).isEmpty();
    }

    /** Delivers an event that was created at the start of the test. */
    private CompletableFuture<Void> deliver(String id, boolean discards) {
        StateOutboxSettings settings =
                new StateOutboxSettings("statestore", "pubsub", "orders", "pubsub", "internal", discards);
        String event = "{\"id\":\"" + id + "\",\"time\":\"" + Instant.EPOCH + "\",\"data\":1}";
        return new StateOutboxRelay(settings, new OutboxMarkers(fixture, "statestore"), this::publish, time)
                .handle(new BrokerMessage("internal", event.getBytes(StandardCharsets.UTF_8), Map.of()))
                .toFuture();
    }

    private Mono<Void> publish(PublishRequest request) {
        return Mono.fromRunnable(() -> topics.add(request.topic()));
    }
}
