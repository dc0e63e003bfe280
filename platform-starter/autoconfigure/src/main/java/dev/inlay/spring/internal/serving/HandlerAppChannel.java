package dev.inlay.spring.internal.serving;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.web.RouteCalls;
import java.net.URI;
import java.net.URISyntaxException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.HttpHandler;
import org.springframework.http.server.reactive.HttpHeadResponseDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Passes requests to the application's {@link HttpHandler} without a network connection. Filters, controllers and
 * observations see an ordinary exchange.
 *
 * <p>Invariants of an exchange:
 *
 * <ul>
 *   <li>The response is emitted exactly once, when the application commits it. Its body is streamed with back-pressure:
 *       the demand of the caller reaches the application's publisher.
 *   <li>If the body of the request fails before the response is emitted, the caller gets that error and not the
 *       response.
 *   <li>If the application fails before the commit, the caller gets status 500. If it fails later, the response body
 *       fails.
 *   <li>Cancelling the response or its body cancels the handler, as a closed connection would.
 * </ul>
 *
 * <p>The request path is not changed. If the application has a base path, callers must include it, as with a sidecar.
 */
public final class HandlerAppChannel implements AppChannel {

    private static final Logger LOG = LoggerFactory.getLogger(HandlerAppChannel.class);

    private static final URI BASE_URI = URI.create("http://localhost");

    private final HttpHandler handler;
    private final RouteCalls routes;

    public HandlerAppChannel(HttpHandler handler) {
        this.handler = handler;
        this.routes = new RouteCalls(this::invoke, new HandlerRoutes(handler));
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        URI uri;
        try {
            uri = new URI(BASE_URI + request.pathAndQuery());
        } catch (URISyntaxException e) {
            return Mono.error(new InlayException(
                    CommonError.BAD_REQUEST,
                    "the method path '" + request.method()
                            + "' is not a valid URI path (expected: percent-encoded, such" + " as orders/a%20b): "
                            + e.getMessage(),
                    e));
        }
        return Mono.defer(() -> {
            HandlerRequest handlerRequest = new HandlerRequest(request, uri);
            return ApplicationCode.deliver(Mono.<InvokeResponse>create(sink -> handle(request, handlerRequest, sink)))
                    .flatMap(response -> failIfRequestBodyFailed(handlerRequest, response));
        });
    }

    @Override
    public Mono<InvokeResponse> invokeRoute(InvokeRequest request) {
        return routes.invoke(request);
    }

    @Override
    public boolean reportsRoutes() {
        return true;
    }

    /** Replaces the response to an incomplete body by the reason why the body is incomplete. */
    private static Mono<InvokeResponse> failIfRequestBodyFailed(HandlerRequest request, InvokeResponse response) {
        Throwable failure = request.bodyFailure();
        if (failure == null) {
            return Mono.just(response);
        }
        response.body().release();
        return Mono.error(failure);
    }

    private void handle(InvokeRequest request, HandlerRequest handlerRequest, MonoSink<InvokeResponse> sink) {
        Disposable.Swap handling = Disposables.swap();
        HandlerResponse response = new HandlerResponse(sink::success, handling);
        boolean isHead = HttpMethod.HEAD.equals(handlerRequest.getMethod());
        ServerHttpResponse decorated = isHead ? new HttpHeadResponseDecorator(response) : response;
        sink.onCancel(handling);
        handling.update(ApplicationCode.guard(Mono.defer(() -> handler.handle(handlerRequest, decorated)))
                .contextWrite(sink.contextView())
                .subscribe(null, error -> onError(request, response, sink, error), () -> response.finish(isHead)));
    }

    private static void onError(
            InvokeRequest request, HandlerResponse response, MonoSink<InvokeResponse> sink, Throwable error) {
        if (response.isEmitted()) {
            // The caller gets the error from the response body.
            LOG.debug("{} /{} failed after the response was committed", request.verb(), request.method(), error);
        } else {
            LOG.error("{} /{} failed in the application", request.verb(), request.method(), error);
            sink.success(new InvokeResponse(500, MessageHeaders.empty(), MessageBody.empty()));
        }
    }
}
