package dev.inlay.internal.middleware;

import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageFilter;
import dev.inlay.middleware.HttpMiddleware;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Stands in for a component that is still starting. Requests wait for it, and fail if it fails to start. */
record PendingMiddleware(ComponentHandle<HttpMiddleware> handle) implements MessageFilter {

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        return handle.whenReady().flatMap(ready -> ready.filter(request, next));
    }
}
