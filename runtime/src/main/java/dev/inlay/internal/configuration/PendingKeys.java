package dev.inlay.internal.configuration;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * The keys of a subscription that have to be read again. A key waits once, however often it changes; too many keys become the
 * request to compare all. Thread-safe, for one reader.
 */
final class PendingKeys {

    private static final int MAX_BYTES = 64 * 1024;

    /** About what a key takes in the set beside its text. */
    private static final int OVERHEAD = 64;

    /** @param isAll whether other keys may have changed, too */
    record Taken(Set<String> keys, boolean isAll) {

        boolean isEmpty() {
            return keys.isEmpty() && !isAll;
        }
    }

    private Set<String> keys = new HashSet<>();
    private long bytes;
    private boolean isAll;
    private @Nullable MonoSink<Boolean> reader;

    /** @param changed empty for all keys */
    void add(Set<String> changed) {
        MonoSink<Boolean> waiting;
        synchronized (this) {
            isAll |= changed.isEmpty();
            for (String key : changed) {
                if (bytes + OVERHEAD + key.length() > MAX_BYTES) {
                    isAll = true;
                } else if (keys.add(key)) {
                    bytes += OVERHEAD + key.length();
                }
            }
            waiting = reader;
            reader = null;
        }
        if (waiting != null) {
            waiting.success(true);
        }
    }

    /** Has a value when there is something to take, and the value has been requested. */
    Mono<Boolean> whenAny() {
        return Mono.create(sink -> {
            synchronized (this) {
                if (keys.isEmpty() && !isAll) {
                    reader = sink;
                    return;
                }
            }
            sink.success(true);
        });
    }

    synchronized Taken take() {
        Taken taken = new Taken(keys, isAll);
        keys = new HashSet<>();
        bytes = 0;
        isAll = false;
        return taken;
    }
}
