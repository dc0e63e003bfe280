package dev.inlay.internal.endpoint;

import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.time.TimeSource;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Calls the endpoint of each request's route, and logs the call if that is enabled. Thread-safe. */
public final class Router {

    /** The logger name of Dapr. */
    private static final Logger LOG = LoggerFactory.getLogger(Router.class);

    private static final String USER_AGENT = "user-agent";
    private static final String INVOKE_ACTOR = "InvokeActor";

    private final RouteTable routes;
    private final @Nullable Function<InvokeRequest, Mono<InvokeResponse>> fallback;
    private final ErrorResponses errors;
    private final CallLogging logging;
    private final TimeSource time;

    /** @param fallback handles requests without a route; null to return 404 */
    public Router(
            List<Route> routes,
            @Nullable Function<InvokeRequest, Mono<InvokeResponse>> fallback,
            ErrorResponses errors,
            CallLogging logging,
            TimeSource time) {
        this.routes = new RouteTable(routes);
        this.fallback = fallback;
        this.errors = errors;
        this.logging = logging;
        this.time = time;
    }

    /** Handles a request. Errors are converted to responses, so that filters can see them. */
    public Mono<InvokeResponse> answer(InvokeRequest request) {
        ApiCall call = routes.find(request);
        if (!logging.enabled() || (logging.omitHealthChecks() && isHealthCheck(call))) {
            return answer(request, call);
        }
        long start = time.nanoTime();
        return answer(request, call).map(response -> logged(request, name(request, call), response, start));
    }

    private Mono<InvokeResponse> answer(InvokeRequest request, @Nullable ApiCall call) {
        Mono<InvokeResponse> response;
        try {
            response = call != null ? call.route().endpoint().answer(call) : notFound(request);
        } catch (RuntimeException e) {
            response = Mono.error(e);
        }
        return response.onErrorResume(error -> Mono.fromSupplier(() -> errors.of(error)));
    }

    private Mono<InvokeResponse> notFound(InvokeRequest request) {
        if (fallback != null) {
            return fallback.apply(request);
        }
        request.body().release();
        return Mono.just(Responses.NOT_FOUND);
    }

    /** What a request needs memory for. */
    public MemoryBudget.Use useOf(InvokeRequest request) {
        ApiCall call = routes.find(request);
        if (call == null || call.route().name().equals(INVOKE_ACTOR)) {
            return MemoryBudget.Use.CALL;
        }
        return isHealthCheck(call) ? MemoryBudget.Use.HEALTH_CHECK : MemoryBudget.Use.OPERATION;
    }

    private static boolean isHealthCheck(@Nullable ApiCall call) {
        return call != null && call.route().kind() == Route.Kind.HEALTH_CHECK;
    }

    private String name(InvokeRequest request, @Nullable ApiCall call) {
        if (!logging.obfuscateUrls()) {
            return request.verb() + " /" + request.method();
        }
        if (call != null) {
            return call.route().name();
        }
        return fallback == null ? "" : InvokeTarget.endpointName(request);
    }

    /** Logs the call when the response's last byte has been sent. */
    private InvokeResponse logged(InvokeRequest request, String name, InvokeResponse response, long start) {
        if (response.body().isReplayable()) {
            log(request, name, response, response.body().length(), start);
            return response;
        }
        long[] size = new long[1];
        Flux<ByteBuffer> counted = response.body().stream()
                .doOnNext(buffer -> size[0] += buffer.remaining())
                .doFinally(signal -> log(request, name, response, size[0], start));
        return new InvokeResponse(
                response.status(),
                response.headers(),
                MessageBody.stream(counted, response.body().length()));
    }

    private void log(InvokeRequest request, String name, InvokeResponse response, long size, long start) {
        var line = LOG.atInfo().addKeyValue("method", name);
        String userAgent = request.headers().first(USER_AGENT);
        if (userAgent != null && !userAgent.isEmpty()) {
            line = line.addKeyValue("useragent", userAgent);
        }
        line.addKeyValue("code", response.status())
                .addKeyValue("size", size)
                .addKeyValue("duration", time.since(start).toMillis())
                .log("HTTP API Called");
    }
}
