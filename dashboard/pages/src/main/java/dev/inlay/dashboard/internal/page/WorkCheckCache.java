package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;

/** Keeps the results of {@link WorkChecks}, because the overview updates every second and must not wait for a slow application. Thread-safe. */
final class WorkCheckCache {

    private static final Duration MAX_AGE = Duration.ofSeconds(5);
    private static final Duration MAX_WAIT = Duration.ofSeconds(2);
    private static final Duration MAX_IDLE = Duration.ofSeconds(30);

    private final BiFunction<Viewer, String, Mono<WorkChecks.Result>> checks;
    private final TimeSource time;
    private final Map<Key, Entry> entries = new HashMap<>();

    /** Viewers differ in their rights, so they share no result. */
    private record Key(Viewer viewer, String app) {}

    private final class Entry {
        private final Mono<WorkChecks.Result> current;
        private volatile WorkChecks.Result previous;
        private long lastUse;

        Entry(Key key) {
            previous = WorkChecks.Result.notChecked(key.app() + " has not responded yet.");
            current = Mono.defer(() -> checks.apply(key.viewer(), key.app()))
                    .doOnNext(result -> previous = result)
                    .cache(MAX_AGE, time.scheduler());
        }
    }

    WorkCheckCache(BiFunction<Viewer, String, Mono<WorkChecks.Result>> checks, TimeSource time) {
        this.checks = checks;
        this.time = time;
    }

    synchronized Mono<WorkChecks.Result> get(Viewer viewer, String app) {
        entries.values().removeIf(entry -> time.since(entry.lastUse).compareTo(MAX_IDLE) > 0);
        Entry entry = entries.computeIfAbsent(new Key(viewer, app), Entry::new);
        entry.lastUse = time.nanoTime();
        return entry.current.timeout(MAX_WAIT, Mono.fromSupplier(() -> entry.previous), time.scheduler());
    }
}
