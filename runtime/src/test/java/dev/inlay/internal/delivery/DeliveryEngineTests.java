package dev.inlay.internal.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

/** An event is a text: its key, a colon and a number, or anything without a colon. */
class DeliveryEngineTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final List<String> started = new ArrayList<>();
    private final List<String> acknowledged = new ArrayList<>();
    private final List<String> postponed = new ArrayList<>();
    private final Map<String, Sinks.Empty<Void>> calls = new HashMap<>();
    private final Sinks.Empty<Void> stored = Sinks.empty();
    private Function<String, Mono<Void>> handler = this::held;
    private AfterFailure afterFailure = AfterFailure.RETRY;
    private long size = 10;
    private CompletableFuture<?> end = new CompletableFuture<>();

    private final class Source implements EventSource<String> {

        @Override
        public @Nullable String key(String event) {
            return event.contains(":") ? event.substring(0, event.indexOf(':')) : null;
        }

        @Override
        public long size(String event) {
            return size;
        }

        @Override
        public void acknowledge(String event) {
            acknowledged.add(event);
        }

        @Override
        public AfterFailure failed(String event, Throwable error) {
            return afterFailure;
        }

        @Override
        public Mono<Void> postpone(List<String> events, int failures, Duration pause) {
            postponed.addAll(events);
            return stored.asMono();
        }
    }

    private DeliveryEngine<String> start(DeliverySettings settings) {
        DeliveryEngine<String> engine = new DeliveryEngine<>(
                settings,
                new Source(),
                event -> {
                    started.add(event);
                    return handler.apply(event);
                },
                TimeSource.of(clock));
        end = engine.run().toFuture();
        return engine;
    }

    private Mono<Void> held(String event) {
        Sinks.Empty<Void> call = Sinks.empty();
        calls.put(event, call);
        return call.asMono();
    }

    private void succeed(String event) {
        calls.getOrDefault(event, Sinks.empty()).tryEmitEmpty();
    }

    private void fail(String event) {
        calls.getOrDefault(event, Sinks.empty()).tryEmitError(new IllegalStateException("not now"));
    }

    private static List<String> events(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    private Mono<Void> resting() {
        return Mono.deferContextual(
                        view -> view.get(DeliverySlot.class).releasedDuring(Mono.delay(Duration.ofSeconds(1), clock)))
                .then();
    }

    @Test
    void a_resting_handler_lends_its_slot_and_waits_to_get_one_back() {
        handler = event -> event.endsWith(":0") ? resting() : held(event);
        DeliveryEngine<String> engine = start(DeliverySettings.of(2, 1, 4));

        engine.addAll(List.of("a:0", "a:1", "b:0", "x", "y", "z"));
        assertThat(started).containsExactly("a:0", "b:0", "x", "y");
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(acknowledged).isEmpty();

        engine.stop();
        succeed("x");
        succeed("y");
        assertThat(acknowledged).containsExactly("x", "a:0", "b:0", "y");
        assertThat(end).isCompleted();
    }

    @Test
    void the_only_slot_is_not_lent() {
        handler = event -> resting();
        start(DeliverySettings.of(1, 1, 4)).addAll(List.of("x", "y"));

        assertThat(started).containsExactly("x");
        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(acknowledged).containsExactly("x", "y");
    }

    @Test
    void a_timeout_during_a_rest_does_not_change_the_concurrency() {
        afterFailure = AfterFailure.SKIP;
        handler = event -> event.equals("slow") ? resting().timeout(Duration.ofMillis(1500), clock) : held(event);
        start(DeliverySettings.of(2, 1, 4)).addAll(List.of("slow", "v", "w", "x", "y"));

        clock.advanceTimeBy(Duration.ofMillis(1500));
        assertThat(started).containsExactly("slow", "v", "w");
        succeed("v");
        assertThat(started).containsExactly("slow", "v", "w", "x");
    }

    @Test
    void a_failing_event_is_retried_with_back_off_and_holds_up_only_its_key() {
        handler = event -> event.equals("a:0") ? Mono.error(new IllegalStateException("no")) : Mono.empty();
        DeliveryEngine<String> engine = start(DeliverySettings.of(1, 1, 4));

        engine.addAll(events("a:", 50));
        assertThat(engine.room()).isEqualTo(4);
        assertThat(engine.blockedKeys()).containsExactly("a");
        engine.addAll(List.of("b:0", "free"));
        clock.advanceTimeBy(Duration.ofMillis(699));

        assertThat(started).containsExactly("a:0", "b:0", "free", "a:0", "a:0");
        handler = event -> Mono.empty();
        clock.advanceTimeBy(Duration.ofMillis(1));
        assertThat(acknowledged.subList(2, 52)).isEqualTo(events("a:", 50));
    }

    @Test
    void an_event_that_is_handed_back_is_no_failure_and_comes_again_each_second() {
        afterFailure = AfterFailure.SKIP;
        handler = event -> Mono.error(new HandBackException());
        start(DeliverySettings.of(1, 1, 4)).addAll(events("a:", 2));

        clock.advanceTimeBy(Duration.ofSeconds(60));

        assertThat(started).hasSize(61).containsOnly("a:0");
    }

    @Test
    void a_failure_keeps_its_back_off_in_a_batch_with_an_event_that_is_handed_back() {
        start(DeliverySettings.of(1, 2, 4).withBackoff(Backoff.constant(Duration.ofMinutes(1))))
                .addAll(events("a:", 2));

        fail("a:1");
        calls.getOrDefault("a:0", Sinks.empty()).tryEmitError(new HandBackException());

        clock.advanceTimeBy(Duration.ofSeconds(59));
        assertThat(started).hasSize(2);
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(started).hasSize(4);
    }

    @Test
    void a_long_backlog_of_handlers_that_complete_at_once_does_not_fill_the_stack() {
        DeliveryEngine<String> engine = start(DeliverySettings.of(1, 1, 4));
        engine.addAll(events("a:", 20_000));

        handler = event -> Mono.empty();
        succeed("a:0");

        assertThat(acknowledged).hasSize(20_000);
    }

    @Test
    void a_handler_that_does_not_return_leaves_the_window_to_other_keys() {
        DeliveryEngine<String> engine = start(DeliverySettings.of(2, 1, 4));
        engine.addAll(events("a:", 4));
        CompletableFuture<?> room = engine.whenRoom().toFuture();
        assertThat(room).isNotDone();

        clock.advanceTimeBy(Duration.ofSeconds(4));

        assertThat(room).isDone();
        assertThat(engine.isBlocked("a")).isTrue();
    }

    @Test
    void large_events_fill_the_window_before_their_number_does() {
        size = 4 << 20;
        DeliveryEngine<String> engine = start(DeliverySettings.of(10, 1, 100));
        assertThat(engine.room()).isEqualTo(8);

        engine.addAll(events("large", 8));
        CompletableFuture<?> room = engine.whenRoom().toFuture();
        assertThat(engine.room()).isZero();
        assertThat(room).isNotDone();

        succeed("large0");
        assertThat(room).isDone();
        assertThat(engine.room()).isOne();
    }

    @Test
    void a_crowded_key_goes_back_to_the_source_with_what_arrives_meanwhile() {
        afterFailure = AfterFailure.RETRY_OR_POSTPONE;
        DeliveryEngine<String> engine = start(DeliverySettings.of(1, 1, 4));
        engine.addAll(events("a:", 5));

        fail("a:0");
        engine.add("a:5");
        assertThat(postponed).isEqualTo(events("a:", 6));
        assertThat(engine.held()).isZero();

        stored.tryEmitEmpty();
        engine.add("a:0");
        assertThat(started).containsExactly("a:0", "a:0");
    }

    @Test
    void a_batch_is_full_although_the_concurrency_is_lower_and_only_its_failures_are_retried() {
        DeliveryEngine<String> engine = start(DeliverySettings.of(1, 3, 1));
        engine.addAll(events("a:", 4));
        assertThat(started).containsExactly("a:0", "a:1", "a:2");

        fail("a:2");
        succeed("a:1");
        fail("a:0");
        clock.advanceTimeBy(Duration.ofMillis(100));

        assertThat(started).containsExactly("a:0", "a:1", "a:2", "a:0", "a:2");
    }

    @Test
    void draining_handles_what_was_added_and_retries_nothing() {
        DeliveryEngine<String> engine = start(DeliverySettings.of(1, 1, 4));
        engine.addAll(List.of("a:0", "a:1", "b:0"));

        engine.drain();
        fail("a:0");
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(end).isNotDone();
        succeed("b:0");

        assertThat(end).isCompleted();
        assertThat(started).containsExactly("a:0", "b:0");
    }

    @Test
    void a_failure_of_the_source_ends_the_engine_after_the_running_handlers() {
        DeliveryEngine<String> engine = start(DeliverySettings.of(1, 1, 4));
        engine.addAll(List.of("first", "second"));

        engine.fail(new IllegalStateException("connection lost"));
        assertThat(end).isNotDone();
        succeed("first");

        assertThat(end).isCompletedExceptionally();
        assertThat(started).containsExactly("first");
        assertThat(acknowledged).containsExactly("first");
    }

    @Test
    void nothing_begins_during_a_pause() {
        DeliveryEngine<String> engine = start(DeliverySettings.of(1, 1, 4));
        engine.addAll(List.of("first", "second"));

        engine.pause();
        CompletableFuture<?> idle = engine.whenIdle().toFuture();
        assertThat(idle).isNotDone();
        succeed("first");
        assertThat(idle).isDone();
        assertThat(started).containsExactly("first");

        engine.resume();
        assertThat(started).containsExactly("first", "second");
    }

    @Test
    void cancelling_cancels_handlers_and_retries() {
        DeliveryEngine<String> engine = start(DeliverySettings.of(2, 1, 4));
        engine.addAll(List.of("a:0", "a:1", "failing"));
        fail("failing");

        end.cancel(false);
        succeed("a:0");
        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(started).containsExactly("a:0", "failing");
        assertThat(acknowledged).isEmpty();
    }

    @Test
    void a_subscription_overrides_the_settings_of_its_broker() {
        DeliverySettings settings = DeliverySettings.of(10, 1, 100);

        assertThat(settings.overriddenBy(Map.of(
                        "deliveryConcurrency", "3",
                        "deliveryWindowBytes", "1000",
                        "redeliveryInitialInterval", "1m",
                        "redeliveryMultiplier", "1.5")))
                .isEqualTo(new DeliverySettings(
                        3, 1, 100, 1000, new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(1), 1.5)));
        for (String field : List.of("deliveryConcurrency", "redeliveryMaxInterval", "redeliveryMultiplier")) {
            for (String value : List.of("0", "many")) {
                assertThatIllegalArgumentException()
                        .isThrownBy(() -> settings.overriddenBy(Map.of(field, value)))
                        .withMessageContainingAll(field, value, "expected");
            }
        }
    }
}
