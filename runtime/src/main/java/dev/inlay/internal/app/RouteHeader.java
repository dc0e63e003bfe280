package dev.inlay.internal.app;

import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import reactor.core.publisher.Mono;

/**
 * The header that tells a 404 of a route from that of a missing one. The runtime adds it to a request, and an application that
 * {@linkplain dev.inlay.internal.app.AppChannel#reportsRoutes reports its routes} repeats it in the response if one has matched.
 */
public final class RouteHeader {

    public static final String NAME = "inlay-route";
    public static final String VALUE = "true";

    private RouteHeader() {}

    /** Stands for the response of an application that has no route for a request. */
    public static Mono<InvokeResponse> notFound() {
        return Mono.fromSupplier(() -> new InvokeResponse(404, MessageHeaders.empty(), MessageBody.empty()));
    }
}
