package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.spring.internal.outbox.OutboxPoll.Rows;
import dev.inlay.spring.internal.outbox.OutboxPoll.Sample;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class OutboxPollTests implements OutboxPoll.Relays {

    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final String ALL = "all";

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<String> woken = new ArrayList<>();
    private Mono<Sample> table = rows();
    private Set<String> busy = Set.of();
    private int queries;

    OutboxPollTests() {
        OutboxPoll poll =
                new OutboxPoll(() -> table.doOnSubscribe(any -> queries++), this, INTERVAL, TimeSource.of(clock));
        Flux.interval(INTERVAL, clock)
                .onBackpressureDrop()
                .concatMap(tick -> poll.run(), 0)
                .subscribe();
    }

    private static Mono<Sample> rows(Rows... groups) {
        return Mono.just(new Sample(List.of(groups), true));
    }

    @Override
    public Set<String> busy() {
        return busy;
    }

    @Override
    public void wake(String pubsub) {
        woken.add(pubsub);
    }

    @Override
    public void wakeAll() {
        woken.add(ALL);
    }

    private int queriesIn(Duration duration) {
        queries = 0;
        woken.clear();
        clock.advanceTimeBy(duration);
        return queries;
    }

    @Test
    void an_empty_table_costs_one_query_in_each_interval_and_no_round() {
        assertThat(queriesIn(Duration.ofSeconds(1))).isEqualTo(5);
        assertThat(woken).isEmpty();
    }

    @Test
    void polls_are_quick_after_an_event_of_another_instance_and_then_back_off() {
        table = rows(new Rows("orders", true, 1, 1));
        clock.advanceTimeBy(INTERVAL);
        assertThat(woken).containsExactly("orders");

        table = rows(new Rows("mails", true, 1, 2));
        assertThat(queriesIn(Duration.ofMillis(5))).isOne();
        assertThat(woken).containsExactly("mails");

        table = rows();
        assertThat(queriesIn(Duration.ofSeconds(2))).isBetween(20, 50);
        assertThat(queriesIn(Duration.ofSeconds(1))).isEqualTo(5);
    }

    @Test
    void the_events_of_this_instance_cause_no_quick_polls() {
        busy = Set.of("orders");
        table = rows(new Rows("orders", true, 1, 1));

        assertThat(queriesIn(Duration.ofSeconds(1))).isEqualTo(5);
    }

    @Test
    void an_event_that_stays_gets_a_round_in_each_interval_only() {
        table = rows(new Rows("orders", true, 1, 1), new Rows("rejected", false, 1, 2));

        queriesIn(Duration.ofSeconds(10));

        assertThat(woken).containsOnly("orders").hasSizeBetween(40, 51);
    }

    @Test
    void all_relays_look_for_themselves_if_the_query_fails_or_does_not_cover_the_table() {
        for (Mono<Sample> result :
                List.of(Mono.<Sample>error(new IllegalStateException()), Mono.just(new Sample(List.of(), false)))) {
            table = result;
            queriesIn(INTERVAL);
            assertThat(woken).containsExactly(ALL);
        }
    }
}
