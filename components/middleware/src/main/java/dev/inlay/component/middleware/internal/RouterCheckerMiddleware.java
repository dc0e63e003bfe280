package dev.inlay.component.middleware.internal;

import com.google.re2j.Pattern;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.middleware.HttpMiddleware;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** Accepts requests whose path and query match a regular expression. Responds with 400 to all others. */
final class RouterCheckerMiddleware implements HttpMiddleware {

    private final Pattern rule;

    RouterCheckerMiddleware(Pattern rule) {
        this.rule = rule;
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest request, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        String path = ComparedPath.withQuery(request);
        if (path != null && rule.matcher(path).find()) {
            return next.apply(request);
        }
        request.body().release();
        return Mono.just(MiddlewareResponses.text(400, "invalid router"));
    }
}
