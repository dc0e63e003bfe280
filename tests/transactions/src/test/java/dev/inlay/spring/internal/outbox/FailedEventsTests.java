package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

class FailedEventsTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final FailedEvents failed = new FailedEvents(TimeSource.of(clock));

    @Test
    void an_event_is_rejected_when_it_fails_for_a_minute_while_others_are_accepted() {
        int attempts = 1;
        while (!failed.failed(event(1, "a"))) {
            attempts++;
            failed.accepted(event(100 + attempts, "b"));
            clock.advanceTimeBy(Duration.ofSeconds(5));
        }

        assertThat(attempts).isEqualTo(FailedEvents.MAX_FAILURES + 1);
        assertThat(failed.size()).isZero();
    }

    @Test
    void no_event_is_rejected_while_the_broker_accepts_none() {
        for (int attempt = 0; attempt < 1000; attempt++) {
            assertThat(failed.failed(event(1, "a"))).isFalse();
            assertThat(failed.failed(event(2, "b"))).isFalse();
        }
    }

    @Test
    void a_failed_event_waits_until_the_next_attempt() {
        failed.failed(event(1, "a"));
        failed.failed(event(2, ""));
        assertThat(failed.waiting()).containsOnly(Map.entry(1L, "a"), Map.entry(2L, ""));

        clock.advanceTimeBy(Duration.ofMillis(100));
        assertThat(failed.waiting()).isEmpty();

        failed.failed(event(1, "a"));
        clock.advanceTimeBy(Duration.ofMillis(100));
        assertThat(failed.waiting()).containsOnlyKeys(1L);
    }

    private static StoredEvent event(long id, String key) {
        return new StoredEvent(
                id, key, new PublishRequest("pubsub", "orders", new byte[0], "", Map.of(), MessageHeaders.empty()));
    }
}
