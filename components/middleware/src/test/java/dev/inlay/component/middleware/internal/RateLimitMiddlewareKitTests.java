package dev.inlay.component.middleware.internal;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageHeaders;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.middleware.MiddlewareKit;
import dev.inlay.time.TimeSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class RateLimitMiddlewareKitTests extends MiddlewareKit {

    private static final int LIMIT = 30;

    private final HttpMiddleware limit = TestManifest.of("middleware.http.ratelimit")
            .with("maxRequestsPerSecond", String.valueOf(LIMIT))
            .at(TimeSource.of(VirtualTimeScheduler.create()))
            .create(HttpMiddleware.class);

    @Override
    protected HttpMiddleware createMiddleware() {
        return limit;
    }

    /** The first request of a client that has used up its limit. */
    @Override
    protected InvokeRequest rejectedRequest() {
        InvokeRequest request = acceptedRequest().withHeaders(MessageHeaders.of("X-Forwarded-For", "10.0.0.7"));
        for (int i = 0; i < LIMIT; i++) {
            limit.filter(request, accepted -> Mono.empty()).block();
        }
        return request;
    }
}
