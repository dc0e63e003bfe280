package dev.inlay.internal.job.store.local;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Writes the current state of objects: at most one write of each object at a time, so that an older state never replaces a
 * newer one. All requests that arrive during a write are satisfied by the next one. Thread-safe.
 *
 * @param <K> identifies an object
 */
final class LatestWrites<K> {

    private final Function<K, Mono<Void>> writer;
    private final Map<K, Writes> active = new HashMap<>();

    /** The write in progress, and the one that follows it if it has been requested. */
    private static final class Writes {
        private Sinks.Empty<Void> current = Sinks.empty();
        private Sinks.@Nullable Empty<Void> next;
    }

    /** @param writer writes what is current when it is subscribed to */
    LatestWrites(Function<K, Mono<Void>> writer) {
        this.writer = writer;
    }

    /** Completes when the state at the time of the subscription, or a newer one, has been written. */
    Mono<Void> write(K object) {
        return Mono.defer(() -> {
            Sinks.Empty<Void> requested;
            boolean isFirst;
            synchronized (active) {
                Writes writes = active.get(object);
                isFirst = writes == null;
                if (writes == null) {
                    writes = new Writes();
                    active.put(object, writes);
                    requested = writes.current;
                } else {
                    requested = writes.next == null ? Sinks.empty() : writes.next;
                    writes.next = requested;
                }
            }
            if (isFirst) {
                start(object);
            }
            return requested.asMono();
        });
    }

    private void start(K object) {
        Mono.defer(() -> writer.apply(object))
                .subscribe(null, error -> ended(object, error), () -> ended(object, null));
    }

    private void ended(K object, @Nullable Throwable error) {
        Sinks.Empty<Void> done;
        boolean isRequestedAgain;
        synchronized (active) {
            Writes writes = active.get(object);
            if (writes == null) {
                return;
            }
            done = writes.current;
            isRequestedAgain = writes.next != null;
            if (writes.next == null) {
                active.remove(object);
            } else {
                writes.current = writes.next;
                writes.next = null;
            }
        }
        if (error == null) {
            done.tryEmitEmpty();
        } else {
            done.tryEmitError(error);
        }
        if (isRequestedAgain) {
            start(object);
        }
    }
}
