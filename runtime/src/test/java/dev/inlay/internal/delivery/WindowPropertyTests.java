package dev.inlay.internal.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.delivery.Lane.Entry;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;

/** A window between a simulated broker and handlers that finish, fail and are retried in a random order. */
class WindowPropertyTests {

    private static final int EVENTS = 120;
    private static final int MAX_SIZE = 2000;
    private static final int MAX_STEPS = 100_000;

    private record Event(int number, @Nullable String key, int size, boolean isPoison) {}

    @Property(seed = "1", tries = 150)
    void every_event_is_acknowledged_once_in_the_order_of_its_key_and_within_the_limits(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 6) int concurrency,
            @ForAll @IntRange(min = 1, max = 4) int batchSize,
            @ForAll @IntRange(min = 1, max = 20_000) int maxBytes) {
        Simulation simulation = new Simulation(seed, settings(concurrency, batchSize, maxBytes), 0);

        simulation.run(AfterFailure.RETRY, AfterFailure.RETRY_OR_POSTPONE, AfterFailure.POSTPONE);

        assertThat(simulation.stored).isEmpty();
        assertThat(simulation.window.held()).isZero();
        assertThat(simulation.window.blocked()).isZero();
        assertThat(simulation.window.freeBytes()).isEqualTo(maxBytes);
        assertThat(simulation.window.hasKeys()).isFalse();
    }

    @Property(seed = "1", tries = 150)
    void events_that_always_fail_hold_up_only_their_keys(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 6) int concurrency,
            @ForAll @IntRange(min = 1, max = 20_000) int maxBytes,
            @ForAll @IntRange(min = 1, max = 60) int poisonPercent) {
        Simulation simulation = new Simulation(seed, settings(concurrency, 1, maxBytes), poisonPercent);

        simulation.run(AfterFailure.RETRY_OR_POSTPONE);

        assertThat(simulation.stored.values()).allMatch(simulation::isHeldUp);
    }

    private static DeliverySettings settings(int concurrency, int batchSize, int maxBytes) {
        return new DeliverySettings(concurrency, batchSize, 8, maxBytes, Backoff.STANDARD);
    }

    private static final class Simulation {

        private final Random random;
        private final DeliverySettings settings;
        private final Window<Event> window;

        /** What is not acknowledged. */
        private final NavigableMap<Integer, Event> stored = new TreeMap<>();

        /** What the window has, or the broker does not deliver yet. */
        private final Set<Event> fetched = new HashSet<>();

        private final Set<Event> postponed = new HashSet<>();
        private final Set<Event> started = new HashSet<>();
        private final List<Entry<Event>> running = new ArrayList<>();

        /** Timers and replies of the broker. */
        private final List<Runnable> later = new ArrayList<>();

        /** The broker goes round, so that events that come back do not starve the others. */
        private int position = -1;

        private int deliverable;

        Simulation(long seed, DeliverySettings settings, int poisonPercent) {
            this.random = new Random(seed);
            this.settings = settings;
            this.window = new Window<>(settings);
            int keys = 1 + random.nextInt(20);
            for (int number = 0; number < EVENTS; number++) {
                String key = random.nextInt(4) == 0 ? null : "key" + random.nextInt(keys);
                Event event = new Event(number, key, random.nextInt(MAX_SIZE), random.nextInt(100) < poisonPercent);
                stored.put(number, event);
                deliverable += isHeldUp(event) ? 0 : 1;
            }
        }

        void run(AfterFailure... afterFailures) {
            for (int step = 0; step < MAX_STEPS && (deliverable > 0 || !running.isEmpty()); step++) {
                switch (random.nextInt(4)) {
                    case 0 -> fetch();
                    case 1 -> finish(afterFailures[random.nextInt(afterFailures.length)]);
                    case 2 -> runLater();
                    default -> window.tick();
                }
                for (Window.Step<Event> next = window.next(deliverable > 0);
                        next != null;
                        next = window.next(deliverable > 0)) {
                    perform(next);
                }
            }
            while (!later.isEmpty()) {
                runLater();
            }
        }

        boolean isHeldUp(Event event) {
            return event.isPoison() || earlier(event).stream().anyMatch(Event::isPoison);
        }

        private List<Event> earlier(Event event) {
            String key = event.key();
            return key == null
                    ? List.of()
                    : stored.headMap(event.number()).values().stream()
                            .filter(other -> key.equals(other.key()))
                            .toList();
        }

        private void fetch() {
            for (Event event : stored.tailMap(position, false).values()) {
                if (window.freeEvents() == 0 || window.freeBytes() == 0) {
                    return;
                }
                position = event.number();
                String key = event.key();
                if (!fetched.contains(event)
                        && !postponed.contains(event)
                        && (key == null || !window.isBlocked(key))
                        && fetched.containsAll(earlier(event))) {
                    fetched.add(event);
                    window.add(event, key, event.size(), 0);
                    assertThat(fetched.stream().mapToLong(Event::size).sum())
                            .isLessThan(settings.maxBytes() + MAX_SIZE);
                }
            }
            position = -1;
        }

        private void perform(Window.Step<Event> step) {
            if (step instanceof Entry<Event> entry) {
                List<Event> before = earlier(entry.event);
                assertThat(before).hasSizeLessThan(settings.batchSize());
                assertThat(started.containsAll(before)).isTrue();
                started.add(entry.event);
                running.add(entry);
                assertThat(running).hasSizeLessThanOrEqualTo(settings.parallelism());
            } else if (step instanceof Window.Wait<Event> wait) {
                later.add(() -> window.retry(wait.lane()));
            } else if (step instanceof Window.Postpone<Event> back) {
                back.events().forEach(fetched::remove);
                postponed.addAll(back.events());
                later.add(() -> {
                    window.postponed(back.lane());
                    later.add(() -> back.events().forEach(postponed::remove));
                });
            }
        }

        private void finish(AfterFailure afterFailure) {
            if (running.isEmpty()) {
                return;
            }
            Entry<Event> entry = running.remove(random.nextInt(running.size()));
            if (entry.event.isPoison() || random.nextInt(5) == 0) {
                window.failed(entry, afterFailure, false);
                return;
            }
            assertThat(stored.remove(entry.event.number())).isNotNull();
            fetched.remove(entry.event);
            deliverable--;
            window.succeeded(entry);
        }

        private void runLater() {
            if (!later.isEmpty()) {
                later.remove(random.nextInt(later.size())).run();
            }
        }
    }
}
