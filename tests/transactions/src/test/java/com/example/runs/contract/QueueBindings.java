package com.example.runs.contract;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Input bindings on queues that outlive an instance. An event that is not acknowledged returns to its queue. */
final class QueueBindings implements ComponentFactory {
    private static final Map<String, Queue<String>> QUEUES = new ConcurrentHashMap<>();

    static Queue<String> queue(String method) {
        return QUEUES.computeIfAbsent(method.toLowerCase(Locale.ROOT), name -> new ConcurrentLinkedQueue<>());
    }

    @Override
    public String type() {
        return "bindings.queue";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return new Reader(queue(context.name()));
    }

    private record Reader(Queue<String> queue) implements InputBinding {
        @Override
        public Mono<Void> read(Mono<Void> stop, Handler handler) {
            return Flux.interval(Duration.ofMillis(50))
                    .onBackpressureDrop()
                    .takeUntilOther(stop)
                    .mapNotNull(tick -> queue.poll())
                    .flatMap(
                            id -> handler.handle(new BindingEvent(id.getBytes(StandardCharsets.UTF_8), Map.of()))
                                    .doOnCancel(() -> queue.add(id))
                                    .doOnError(failure -> queue.add(id))
                                    .onErrorComplete(),
                            16)
                    .then();
        }
    }
}
