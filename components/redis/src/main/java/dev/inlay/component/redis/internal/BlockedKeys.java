package dev.inlay.component.redis.internal;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.time.TimeSource;
import io.lettuce.core.StreamMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * Leaves the events of blocked keys in Redis, so that a stream can be read past them. They stay pending, on a {@linkplain
 * StreamConsumer#newShelf() shelf} for each key, and are read back in pages when the key can go on.
 *
 * <p>Invariant: while a key has a backlog, its events reach the engine only from its shelf. Thread-safe.
 */
final class BlockedKeys {

    /** The time between two looks at a key whose first event the engine still has. */
    private static final Duration RECHECK = Duration.ofMillis(100);

    /** What is assumed for a backlog in memory, besides its key. */
    private static final int OVERHEAD = 320;

    /** Enough for about 100,000 keys. The events of further ones wait in the engine. */
    private static final long MAX_BYTES = 32L << 20;

    private final StreamConsumer consumer;
    private final DeliveryEngine<StreamEvent> engine;
    private final DeliverySettings settings;
    private final MessageFormat format;
    private final Retry retry;
    private final TimeSource time;
    private final long origin;

    /** One operation at a time moves events, so that none is on its way to a shelf while that is read. */
    private final Limiter moves = new Limiter("the subscription", 1, QueueLimit.STANDARD);

    private final Map<String, Backlog> backlogs = new ConcurrentHashMap<>();
    private final NavigableSet<Backlog> schedule = new TreeSet<>(
            Comparator.<Backlog>comparingLong(backlog -> backlog.due).thenComparing(backlog -> backlog.shelf));
    private Sinks.Empty<Void> scheduleChange = Sinks.empty();
    private long bytes;
    private volatile boolean isChecked;
    private volatile boolean isDenied;

    private static final class Backlog {

        private final String key;
        private final String shelf;

        /** In milliseconds since the origin. */
        private long due;

        /** How often its first event has failed. */
        private int failures;

        /** The last event of the page that the engine has. The next page is read after it. */
        private @Nullable String awaited;

        Backlog(String key, String shelf) {
            this.key = key;
            this.shelf = shelf;
        }

        long bytes() {
            return OVERHEAD + 2L * key.length();
        }
    }

    /** @param retry for commands that fail */
    BlockedKeys(
            StreamConsumer consumer,
            DeliveryEngine<StreamEvent> engine,
            DeliverySettings settings,
            MessageFormat format,
            Retry retry,
            TimeSource time) {
        this.consumer = consumer;
        this.engine = engine;
        this.settings = settings;
        this.format = format;
        this.retry = retry;
        this.time = time;
        this.origin = time.nanoTime();
    }

    /** Asks before the first event with a key. Where Redis denies shelves, the events of all keys wait in the engine. */
    private Mono<Void> checkPermissions() {
        return isChecked
                ? Mono.empty()
                : consumer.canShelve()
                        .retryWhen(retry)
                        .doOnNext(can -> {
                            isDenied = !can;
                            isChecked = true;
                        })
                        .then();
    }

    /** Whether the key has a backlog, or there can be another one. */
    synchronized boolean accepts(String key) {
        return !isDenied && (bytes < MAX_BYTES || backlogs.containsKey(key));
    }

    /** Gives events to the engine, or puts them on the shelves of their keys. */
    Mono<Void> route(List<StreamEvent> events) {
        return moves.run(0, checkPermissions().then(Mono.defer(() -> {
            if (backlogs.isEmpty() && engine.blocked() == 0) {
                engine.addAll(events);
                return Mono.empty();
            }
            List<StreamEvent> free = new ArrayList<>();
            Map<String, List<String>> shelved = new HashMap<>();
            for (StreamEvent event : events) {
                String key = event.key();
                if (key != null && (backlogs.containsKey(key) || (engine.isBlocked(key) && accepts(key)))) {
                    shelved.computeIfAbsent(backlog(key).shelf, shelf -> new ArrayList<>())
                            .add(event.id());
                } else {
                    free.add(event);
                }
            }
            engine.addAll(free);
            return Flux.fromIterable(shelved.entrySet())
                    .flatMap(ids -> consumer.shelve(ids.getKey(), ids.getValue(), retry))
                    .then();
        })));
    }

    /** Takes events of a key back from the engine. */
    Mono<Void> postpone(String key, List<StreamEvent> events, int failures, Duration pause) {
        return moves.run(0, Mono.defer(() -> {
            Backlog backlog = backlog(key);
            if (failures > 0) {
                backlog.failures = failures;
                plan(backlog, pause);
            }
            return consumer.shelve(
                    backlog.shelf, events.stream().map(StreamEvent::id).toList(), retry);
        }));
    }

    void acknowledged(String key, String id) {
        Backlog backlog = backlogs.get(key);
        if (backlog != null && isAwaited(backlog, id)) {
            plan(backlog, Duration.ZERO);
        }
    }

    /** Gives the engine a page of the backlog that is due, or waits until one may be. */
    Mono<Void> readNext() {
        return Mono.defer(() -> {
            synchronized (this) {
                long wait = schedule.isEmpty() ? Long.MAX_VALUE : schedule.first().due - now();
                if (wait > 0) {
                    scheduleChange = Sinks.empty();
                    return schedule.isEmpty()
                            ? scheduleChange.asMono()
                            : Mono.delay(Duration.ofMillis(wait), time.scheduler())
                                    .takeUntilOther(scheduleChange.asMono())
                                    .then();
                }
            }
            return moves.run(0, Mono.defer(this::readDue));
        });
    }

    private Mono<Void> readDue() {
        Backlog backlog = pollDue();
        if (backlog == null) {
            return Mono.empty();
        }
        if (engine.isBlocked(backlog.key)) {
            plan(backlog, RECHECK);
            return Mono.empty();
        }
        // An event that has failed will probably fail again, so the others stay where they are.
        int wanted = backlog.failures > 0 ? settings.batchSize() : settings.window() / 2;
        return consumer.unshelve(backlog.shelf, Math.max(1, Math.min(wanted, engine.room())), retry)
                .doOnNext(page -> deliver(backlog, page))
                .then();
    }

    private void deliver(Backlog backlog, StreamConsumer.Page page) {
        List<StreamEvent> events = new ArrayList<>();
        for (StreamMessage<String, byte[]> entry : page.messages()) {
            events.add(StreamEvent.of(entry, format, backlog.failures));
            backlog.failures = 0;
        }
        if (page.isLast()) {
            remove(backlog);
        } else if (events.isEmpty()) {
            plan(backlog, Duration.ZERO);
        } else {
            await(backlog, events.get(events.size() - 1).id());
        }
        engine.addAll(events);
    }

    private Backlog backlog(String key) {
        Backlog backlog = backlogs.get(key);
        if (backlog == null) {
            backlog = new Backlog(key, consumer.newShelf());
            add(backlog);
            plan(backlog, RECHECK);
        }
        return backlog;
    }

    private void plan(Backlog backlog, Duration pause) {
        Sinks.Empty<Void> change;
        synchronized (this) {
            schedule.remove(backlog);
            backlog.awaited = null;
            backlog.due = now() + pause.toMillis();
            schedule.add(backlog);
            change = scheduleChange;
        }
        change.tryEmitEmpty();
    }

    private synchronized void add(Backlog backlog) {
        backlogs.put(backlog.key, backlog);
        bytes += backlog.bytes();
    }

    private synchronized void remove(Backlog backlog) {
        backlogs.remove(backlog.key);
        bytes -= backlog.bytes();
    }

    private synchronized @Nullable Backlog pollDue() {
        return schedule.isEmpty() || schedule.first().due > now() ? null : schedule.pollFirst();
    }

    private synchronized void await(Backlog backlog, String id) {
        backlog.awaited = id;
    }

    private synchronized boolean isAwaited(Backlog backlog, String id) {
        return id.equals(backlog.awaited);
    }

    private long now() {
        return time.since(origin).toMillis();
    }
}
