package dev.inlay.background;

import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.util.function.ThrowingConsumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** What a method does for one piece of work, and what the outermost advice has seen of it. */
final class Script {
    private static final Map<String, Script> ALL = new ConcurrentHashMap<>();

    final String id = UUID.randomUUID().toString();
    final AtomicInteger runs = new AtomicInteger();
    final AtomicInteger calls = new AtomicInteger();
    final CompletableFuture<Boolean> returned = new CompletableFuture<>();
    final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ThrowingConsumer<Script> code;

    Script(ThrowingConsumer<Script> code) {
        this.code = code;
        ALL.put(id, this);
    }

    static Script of(Object id) {
        return Objects.requireNonNull(ALL.get(id));
    }

    static void run(String id) {
        Script script = of(id);
        script.runs.incrementAndGet();
        script.code.accept(script);
    }

    /** Only a subscriber that reads to the end runs the script. */
    static Flux<String> runAfterElements(String id) {
        return Flux.just("first", "second").concatWith(Mono.fromRunnable(() -> run(id)));
    }

    void failOnce() {
        if (runs.get() == 1) {
            throw new IllegalStateException("not yet");
        }
    }
}
