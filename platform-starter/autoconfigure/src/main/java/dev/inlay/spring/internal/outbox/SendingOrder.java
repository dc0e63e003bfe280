package dev.inlay.spring.internal.outbox;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Sends the events of one key one after the other. Only for tests, whose events do not go through the table. Thread-safe. */
final class SendingOrder {

    /** For each key, the end of its last event. */
    private final Map<String, Mono<Void>> last = new ConcurrentHashMap<>();

    /** Subscribes to {@code send} when the earlier ones with this key have ended, and at once if there are none. */
    Mono<Void> inTurn(String key, Mono<Void> send) {
        return Mono.defer(() -> {
            Sinks.Empty<Void> ended = Sinks.empty();
            Mono<Void> own = ended.asMono();
            Mono<Void> earlier = last.put(key, own);
            return (earlier == null ? send : earlier.then(send)).doFinally(signal -> {
                last.remove(key, own);
                ended.tryEmitEmpty();
            });
        });
    }

    boolean has(String key) {
        return last.containsKey(key);
    }
}
