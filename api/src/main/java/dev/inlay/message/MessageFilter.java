package dev.inlay.message;

import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Filters requests: it can change the request or the response, or respond itself. Thread-safe. */
@FunctionalInterface
public interface MessageFilter {

    /**
     * Handles a request, usually by passing it to the next filter.
     *
     * @param next handles the request after this filter; can be called more than once only if the body is replayable
     */
    Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next);

    /** Combines filters, the first one outermost, with the function that handles the request in the end. */
    static Function<InvokeRequest, Mono<InvokeResponse>> chain(
            List<? extends MessageFilter> filters, Function<InvokeRequest, Mono<InvokeResponse>> last) {
        Function<InvokeRequest, Mono<InvokeResponse>> chain = last;
        for (int i = filters.size() - 1; i >= 0; i--) {
            MessageFilter filter = filters.get(i);
            Function<InvokeRequest, Mono<InvokeResponse>> next = chain;
            chain = request -> filter.filter(request, next);
        }
        return chain;
    }
}
