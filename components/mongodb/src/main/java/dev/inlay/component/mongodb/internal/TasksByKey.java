package dev.inlay.component.mongodb.internal;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import java.util.HashMap;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Runs the tasks of one key one after the other. Keeps nothing for a key without tasks. Thread-safe. */
final class TasksByKey {

    private final Map<String, KeyQueue> queues = new HashMap<>();

    private static final class KeyQueue {
        final Limiter turns = new Limiter("the queue of a key", 1, QueueLimit.STANDARD);
        int tasks;
    }

    <T> Mono<T> run(String key, Mono<T> task) {
        return Mono.using(() -> enter(key), queue -> queue.turns.run(0, task), queue -> leave(key, queue));
    }

    private synchronized KeyQueue enter(String key) {
        KeyQueue queue = queues.computeIfAbsent(key, absent -> new KeyQueue());
        queue.tasks++;
        return queue;
    }

    private synchronized void leave(String key, KeyQueue queue) {
        if (--queue.tasks == 0) {
            queues.remove(key);
        }
    }
}
