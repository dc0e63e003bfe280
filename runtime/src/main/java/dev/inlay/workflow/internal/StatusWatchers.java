package dev.inlay.workflow.internal;

import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Tells those who wait for a workflow of its commits in this instance. Thread-safe. */
final class StatusWatchers {

    private final Map<String, List<FluxSink<WorkflowMetadata>>> watchers = new ConcurrentHashMap<>();
    private final Sinks.Empty<Void> closed = Sinks.empty();

    /** A slow subscriber gets only the latest status. */
    Flux<WorkflowMetadata> watch(String instanceId) {
        return Flux.create(
                sink -> {
                    watchers.compute(instanceId, (id, others) -> {
                        List<FluxSink<WorkflowMetadata>> all = others == null ? new CopyOnWriteArrayList<>() : others;
                        all.add(sink);
                        return all;
                    });
                    sink.onDispose(() -> watchers.computeIfPresent(instanceId, (id, all) -> {
                        all.remove(sink);
                        return all.isEmpty() ? null : all;
                    }));
                },
                FluxSink.OverflowStrategy.LATEST);
    }

    Mono<Void> closed() {
        return closed.asMono();
    }

    void close() {
        closed.tryEmitEmpty();
    }

    void publish(WorkflowMetadata status) {
        watchers.getOrDefault(status.getInstanceId(), List.of()).forEach(sink -> sink.next(status));
    }
}
