package dev.inlay.component.middleware.internal;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.middleware.HttpMiddleware;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/**
 * Replaces paths by others, and adds the variable parts of the original path to the query. The first matching alias is
 * used.
 */
final class RouteAliasMiddleware implements HttpMiddleware {

    private final List<RouteAlias> routes;

    RouteAliasMiddleware(List<RouteAlias> routes) {
        this.routes = routes;
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        return next.apply(replacePath(request));
    }

    private InvokeRequest replacePath(InvokeRequest request) {
        String path = ComparedPath.decoded(request);
        if (path == null) {
            return request;
        }
        return routes.stream()
                .map(route -> route.apply(request, path))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(request);
    }
}
