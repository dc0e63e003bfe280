package dev.inlay.internal.middleware;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.message.AppMiddleware;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageFilter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Runs its handlers in order. It refuses requests while the component of one is not loaded, because that one may be a guard. Components are
 * looked up at every request, so changes take effect with the next request.
 */
final class Pipeline implements MessageFilter, AppMiddleware {

    private static final Logger LOG = LoggerFactory.getLogger(Pipelines.class);

    private final String name;
    private final List<PipelineHandler> handlers;
    private final ComponentLookup components;
    private volatile Resolved last = new Resolved(List.of(), List.of());

    /** The result of looking up the handlers. */
    private record Resolved(List<MessageFilter> filters, List<PipelineHandler> missing) {}

    Pipeline(String name, List<PipelineHandler> handlers, ComponentLookup components) {
        this.name = name;
        this.handlers = handlers;
        this.components = components;
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        return Mono.defer(() -> {
            Resolved resolved = resolve();
            if (resolved.missing().isEmpty()) {
                return MessageFilter.chain(resolved.filters(), next).apply(request);
            }
            request.body().release();
            return Mono.error(InlayException.of(CommonError.INTERNAL, refusal(resolved.missing())));
        });
    }

    @Override
    public Map<String, String> typesByName() {
        Map<String, String> types = new LinkedHashMap<>();
        handlers.forEach(handler -> types.put(handler.name(), handler.type().toLowerCase(Locale.ROOT)));
        return types;
    }

    private Resolved resolve() {
        List<MessageFilter> filters = new ArrayList<>(handlers.size());
        List<PipelineHandler> missing = new ArrayList<>();
        for (PipelineHandler handler : handlers) {
            MessageFilter filter = handler.findIn(components);
            if (filter == null) {
                missing.add(handler);
            } else {
                filters.add(filter);
            }
        }
        Resolved resolved = new Resolved(filters, missing);
        if (!resolved.equals(last)) {
            last = resolved;
            if (missing.isEmpty()) {
                LOG.info("Pipeline {} runs {}", name, handlers);
            } else {
                LOG.error("Requests are refused: {}", refusal(missing));
            }
        }
        return resolved;
    }

    private String refusal(List<PipelineHandler> missing) {
        return "the " + name + " pipeline has the handlers " + missing
                + ", whose components are not loaded (cure: check their names, types"
                + " and scopes, or remove them from the Configuration)";
    }
}
