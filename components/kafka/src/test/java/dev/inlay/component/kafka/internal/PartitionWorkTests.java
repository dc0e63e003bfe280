package dev.inlay.component.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.delivery.Backoff;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class PartitionWorkTests {

    private static final Duration PAUSE = Duration.ofMillis(100);

    private final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();

    /** The offsets in the order in which their handlers began. */
    private final List<Long> begun = new ArrayList<>();

    private final Map<Long, Sinks.Empty<Void>> handlers = new TreeMap<>();

    @Test
    void a_message_begins_when_the_one_before_it_is_done() {
        PartitionWork work = work(1, PAUSE);
        add(work, 10, 12);
        assertThat(begun).containsExactly(10L);
        assertThat(work.position()).isEqualTo(10);

        succeed(10);

        assertThat(begun).containsExactly(10L, 11L);
        assertThat(work.position()).isEqualTo(11);
    }

    @Test
    void only_what_follows_without_a_gap_is_done() {
        PartitionWork work = work(3, PAUSE);
        add(work, 10, 15);
        assertThat(begun).containsExactly(10L, 11L, 12L);

        succeed(12);
        succeed(11);
        assertThat(work.position()).isEqualTo(10);

        succeed(10);
        assertThat(work.position()).isEqualTo(13);
        assertThat(begun).containsExactly(10L, 11L, 12L, 13L, 14L, 15L);
    }

    @Test
    void a_message_that_fails_is_repeated_after_growing_pauses_while_the_others_wait() {
        PartitionWork work = work(1, PAUSE);
        add(work, 10, 11);

        fail(10);
        assertThat(work.isRunning()).isFalse();
        scheduler.advanceTimeBy(PAUSE);
        fail(10);
        scheduler.advanceTimeBy(PAUSE);
        assertThat(begun).containsExactly(10L, 10L);
        scheduler.advanceTimeBy(PAUSE);
        assertThat(begun).containsExactly(10L, 10L, 10L);

        succeed(10);
        assertThat(begun).containsExactly(10L, 10L, 10L, 11L);
        assertThat(work.position()).isEqualTo(11);
    }

    @Test
    void no_message_begins_before_one_that_failed_has_succeeded() {
        PartitionWork work = work(2, PAUSE);
        add(work, 10, 13);

        fail(10);
        succeed(11);
        assertThat(begun).containsExactly(10L, 11L);

        scheduler.advanceTimeBy(PAUSE);
        succeed(10);
        assertThat(begun).containsExactly(10L, 11L, 10L, 12L, 13L);
    }

    @Test
    void without_retries_a_message_that_fails_is_given_up() {
        PartitionWork work = work(1, null);
        add(work, 10, 11);

        fail(10);

        assertThat(begun).containsExactly(10L, 11L);
        assertThat(work.position()).isEqualTo(11);
    }

    @Test
    void a_message_that_is_handed_back_is_not_given_up() {
        PartitionWork work = work(1, null);
        add(work, 10, 11);

        handler(10).tryEmitError(new HandBackException()).orThrow();
        scheduler.advanceTimeBy(Duration.ofSeconds(1));

        assertThat(begun).containsExactly(10L, 10L);
        assertThat(work.position()).isEqualTo(10);
    }

    @Test
    void paused_work_finishes_what_has_begun_and_continues_later() {
        PartitionWork work = work(2, PAUSE);
        add(work, 10, 13);
        fail(11);

        work.pause();
        succeed(10);
        scheduler.advanceTimeBy(PAUSE);
        assertThat(begun).containsExactly(10L, 11L);
        assertThat(work.isRunning()).isFalse();
        assertThat(work.position()).isEqualTo(11);

        work.resume();
        assertThat(begun).containsExactly(10L, 11L, 11L);
        succeed(11);
        assertThat(begun).containsExactly(10L, 11L, 11L, 12L, 13L);
    }

    @Test
    void a_handler_that_completes_at_once_may_get_any_number_of_messages() {
        PartitionWork work = new PartitionWork(0, rules(1, PAUSE), message -> Mono.empty(), TimeSource.of(scheduler));

        add(work, 0, 99_999);

        assertThat(work.position()).isEqualTo(100_000);
    }

    @Test
    void fetching_pauses_when_enough_messages_wait() {
        PartitionWork work = work(1, PAUSE);
        add(work, 0, 3);
        assertThat(work.isFull()).isFalse();
        add(work, 4, 4);
        assertThat(work.isFull()).isTrue();
        assertThat(work.isLow()).isFalse();

        LongStream.range(0, 2).forEach(this::succeed);
        assertThat(work.isLow()).isTrue();
    }

    @Test
    void a_message_is_given_up_when_it_has_failed_for_too_long() {
        PartitionWork work =
                work(new PartitionWork.Rules(rules(1, PAUSE).delivery(), new Redelivery(Backoff.STANDARD, -1, PAUSE)));
        add(work, 10, 11);

        fail(10);
        assertThat(work.position()).isEqualTo(10);
        scheduler.advanceTimeBy(PAUSE);
        fail(10);

        assertThat(begun).containsExactly(10L, 10L, 11L);
        assertThat(work.position()).isEqualTo(11);
    }

    @Test
    void the_position_passes_offsets_without_a_record_but_no_record_that_is_not_done() {
        PartitionWork work = work(1, PAUSE);
        add(work, 12, 12);
        work.skipTo(20);
        assertThat(work.position()).isEqualTo(12);

        succeed(12);

        assertThat(work.position()).isEqualTo(20);
    }

    private PartitionWork work(int batchSize, @Nullable Duration pause) {
        return work(rules(batchSize, pause));
    }

    private PartitionWork work(PartitionWork.Rules rules) {
        return new PartitionWork(
                10,
                rules,
                message -> {
                    begun.add(message.offset());
                    Sinks.Empty<Void> end = Sinks.empty();
                    handlers.put(message.offset(), end);
                    return end.asMono();
                },
                TimeSource.of(scheduler));
    }

    private static PartitionWork.Rules rules(int batchSize, @Nullable Duration pause) {
        return new PartitionWork.Rules(
                DeliverySettings.of(1, batchSize, 4),
                new Redelivery(Backoff.STANDARD, pause == null ? 0 : -1, Duration.ZERO));
    }

    private static void add(PartitionWork work, long first, long last) {
        work.add(LongStream.rangeClosed(first, last)
                .mapToObj(offset -> new ConsumerRecord<>("orders", 0, offset, new byte[0], new byte[0]))
                .toList());
    }

    private void succeed(long offset) {
        handler(offset).tryEmitEmpty().orThrow();
    }

    private void fail(long offset) {
        handler(offset).tryEmitError(new IllegalStateException("not now")).orThrow();
    }

    private Sinks.Empty<Void> handler(long offset) {
        return Objects.requireNonNull(handlers.get(offset), "its handler has begun");
    }
}
