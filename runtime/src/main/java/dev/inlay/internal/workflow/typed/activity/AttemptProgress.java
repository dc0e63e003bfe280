package dev.inlay.internal.workflow.typed.activity;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** The progress that the attempts of one activity pass on to each other. Thread-safe. */
final class AttemptProgress {

    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(2);
    private static final Duration RESULT_DELAY = Duration.ofMinutes(1);
    private static final int MAX_BYTES = 64 << 10;

    private final SideStore store;
    private final String key;
    private final TimeSource time;
    private final AtomicBoolean isUnsaved = new AtomicBoolean();
    private volatile byte @Nullable [] json;

    /** Guarded by this. */
    private Mono<Void> lastSave = Mono.empty();

    AttemptProgress(SideStore store, String key, TimeSource time) {
        this.store = store;
        this.key = key;
        this.time = time;
    }

    /** Reads the progress before the attempt. Saves it during the attempt, and again before the failure of the attempt is known. */
    <T> Mono<T> around(Mono<T> attempt) {
        Mono<T> saves = Mono.delay(SAVE_INTERVAL, time.scheduler())
                .then(Mono.defer(this::save))
                .repeat()
                .then(Mono.never());
        return store.read(key)
                .doOnNext(stored -> json = stored)
                .then(Mono.firstWithSignal(attempt, saves))
                .onErrorResume(failure -> save().then(Mono.error(failure)))
                .doOnSuccess(result -> forget());
    }

    /** Follows the earlier saves and cannot be cancelled, so that the last one wins. Never fails: the next attempt would only resume earlier. */
    private synchronized Mono<Void> save() {
        Sinks.Empty<Void> saved = Sinks.empty();
        Mono<Void> previous = lastSave;
        lastSave = saved.asMono();
        previous.then(Mono.defer(() ->
                        isUnsaved.getAndSet(false) ? store.write(key, Objects.requireNonNull(json)) : Mono.empty()))
                .doOnError(error -> isUnsaved.set(true))
                .onErrorComplete()
                .subscribe(null, null, saved::tryEmitEmpty);
        return saved.asMono();
    }

    /** Not at once: after a crash before its result is stored, the activity runs again. What is left expires. */
    private void forget() {
        if (json != null) {
            Mono.delay(RESULT_DELAY, time.detachedScheduler())
                    .then(store.delete(key))
                    .onErrorComplete()
                    .subscribe();
        }
    }

    void set(byte[] value) {
        if (value.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the progress has " + value.length + " bytes (expected: at most " + MAX_BYTES + ")");
        }
        json = value;
        isUnsaved.set(true);
    }

    byte @Nullable [] get() {
        return json;
    }
}
