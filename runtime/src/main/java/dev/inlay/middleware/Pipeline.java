package dev.inlay.middleware;

import dev.inlay.component.ComponentLookup;
import dev.inlay.internal.http.AppMiddleware;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageFilter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Runs the handlers whose components are loaded, in order. Components are looked up at every request, so changes take
 * effect with the next request.
 */
final class Pipeline implements MessageFilter, AppMiddleware {

    private static final Logger LOG = LoggerFactory.getLogger(Pipelines.class);

    private final String name;
    private final List<PipelineHandler> handlers;
    private final ComponentLookup components;
    private volatile Resolved last = new Resolved(List.of(), List.of());

    /** The result of looking up the handlers. */
    private record Resolved(List<MessageFilter> filters, List<PipelineHandler> skipped) {}

    Pipeline(String name, List<PipelineHandler> handlers, ComponentLookup components) {
        this.name = name;
        this.handlers = handlers;
        this.components = components;
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        return Mono.defer(() -> MessageFilter.chain(resolve().filters(), next).apply(request));
    }

    @Override
    public List<String> names() {
        return handlers.stream().map(PipelineHandler::name).toList();
    }

    private Resolved resolve() {
        List<MessageFilter> filters = new ArrayList<>(handlers.size());
        List<PipelineHandler> skipped = new ArrayList<>();
        for (PipelineHandler handler : handlers) {
            MessageFilter filter = handler.findIn(components);
            if (filter == null) {
                skipped.add(handler);
            } else {
                filters.add(filter);
            }
        }
        Resolved resolved = new Resolved(filters, skipped);
        if (!resolved.equals(last)) {
            last = resolved;
            LOG.info(
                    "Pipeline {} runs {}",
                    name,
                    handlers.stream()
                            .filter(handler -> !skipped.contains(handler))
                            .toList());
            skipped.forEach(handler -> LOG.warn("Pipeline {} skips {}, whose component is not loaded", name, handler));
        }
        return resolved;
    }
}
