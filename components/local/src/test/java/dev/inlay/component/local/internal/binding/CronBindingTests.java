package dev.inlay.component.local.internal.binding;

import static dev.inlay.testkit.internal.component.Calls.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.support.Durations;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.test.scheduler.VirtualTimeScheduler;

class CronBindingTests implements ComponentRules {

    private final JumpingClock clock = new JumpingClock();
    private final List<BindingEvent> events = new CopyOnWriteArrayList<>();
    private final Sinks.Empty<Void> stop = Sinks.empty();

    /** Its clock can be set, which moves no delay. It begins on a Monday. */
    private static final class JumpingClock implements Scheduler {
        final VirtualTimeScheduler elapsed = VirtualTimeScheduler.create();
        Instant origin = Instant.parse("2024-01-01T00:00:00Z");

        @Override
        public long now(TimeUnit unit) {
            // TimeSource asks for nanoseconds to measure durations, and for microseconds to read the clock.
            return elapsed.now(unit)
                    + (unit == TimeUnit.NANOSECONDS ? 0 : unit.convert(origin.toEpochMilli(), TimeUnit.MILLISECONDS));
        }

        @Override
        public Disposable schedule(Runnable task) {
            return elapsed.schedule(task);
        }

        @Override
        public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
            return elapsed.schedule(task, delay, unit);
        }

        @Override
        public Worker createWorker() {
            return elapsed.createWorker();
        }
    }

    private InputBinding binding(String schedule) {
        return TestManifest.of("bindings.cron")
                .with("schedule", schedule)
                .at(TimeSource.of(clock))
                .create(InputBinding.class);
    }

    @Override
    public Component component() {
        return binding("@daily");
    }

    private CompletableFuture<Void> read(InputBinding binding, Mono<byte[]> response) {
        return binding.read(stop.asMono(), event -> {
                    events.add(event);
                    return response;
                })
                .toFuture();
    }

    private void pass(String duration) {
        clock.elapsed.advanceTimeBy(Durations.parse(duration));
    }

    private List<String> times() {
        return events.stream()
                .map(event -> event.metadata().get("readTimeUTC").replace(" +0000 UTC", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "@every 1500ms, 3s, 2024-01-01 00:00:01.5, 2024-01-01 00:00:03",
        "TZ=UTC @every 1h, 2h, 2024-01-01 01:00:00, 2024-01-01 02:00:00",
        "*/15 * * * * *, 30s, 2024-01-01 00:00:15, 2024-01-01 00:00:30",
        "*/5 * * * *, 10m, 2024-01-01 00:05:00, 2024-01-01 00:10:00",
        "CRON_TZ=Europe/Berlin 30 8 * * MON-TUE, 72h, 2024-01-01 07:30:00, 2024-01-02 07:30:00",
        "TZ=UTC @daily, 48h, 2024-01-02 00:00:00, 2024-01-03 00:00:00"
    })
    void events_come_at_the_times_of_the_schedule(String schedule, String duration, String first, String second) {
        assertThat(read(binding(schedule), Mono.empty())).isNotDone();

        pass(duration);

        assertThat(times()).containsExactly(first, second);
        assertThat(events.get(0).data()).isEmpty();
        assertThat(events.get(0).metadata()).containsOnlyKeys("timeZone", "readTimeUTC");
    }

    @ParameterizedTest
    @ValueSource(strings = {"often", "* * * *", "61 * * * *", "@every 0s", "@every -1s", "@every", "0 0 30 2 *"})
    void an_invalid_schedule_is_refused(String schedule) {
        assertThatThrownBy(() -> binding(schedule))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageStartingWith("invalid schedule format '" + schedule + "'");
    }

    @Test
    void times_before_the_reading_have_no_event_and_a_failed_one_is_not_repeated() {
        InputBinding binding = binding("@every 1s");
        pass("10s");
        CompletableFuture<Void> reading = read(binding, Mono.error(new IllegalStateException("on purpose")));

        pass("2s");

        assertThat(times()).containsExactly("2024-01-01 00:00:11", "2024-01-01 00:00:12");
        assertThat(reading).isNotDone();
        await(binding.close());
        assertThat(reading).isCompleted();
    }

    @Test
    void slow_handlers_overlap_up_to_a_limit_and_a_stop_waits_for_them() {
        Sinks.Empty<byte[]> response = Sinks.empty();
        CompletableFuture<Void> reading = read(binding("@every 1s"), response.asMono());

        pass("40s");
        assertThat(events).hasSize(CronBinding.MAX_RUNNING);

        stop.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        assertThat(reading).isNotDone();
        response.emitEmpty(Sinks.EmitFailureHandler.FAIL_FAST);
        pass("5s");
        assertThat(reading).isCompleted();
        assertThat(events).hasSize(CronBinding.MAX_RUNNING);
    }

    @Test
    void a_clock_that_jumps_ahead_gives_one_event_and_one_that_jumps_back_repeats_none() {
        assertThat(read(binding("TZ=UTC @hourly"), Mono.empty())).isNotDone();

        clock.origin = clock.origin.plus(Duration.ofHours(5));
        pass("1m");
        clock.origin = clock.origin.minus(Duration.ofHours(2));
        pass("3h");

        assertThat(times()).containsExactly("2024-01-01 05:01:00", "2024-01-01 06:00:00");
    }

    @Test
    void a_period_does_not_follow_the_clock() {
        assertThat(read(binding("@every 10s"), Mono.empty())).isNotDone();

        clock.origin = clock.origin.minus(Duration.ofHours(2));
        pass("30s");

        assertThat(events).hasSize(3);
    }
}
