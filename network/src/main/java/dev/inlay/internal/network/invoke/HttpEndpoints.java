package dev.inlay.internal.network.invoke;

import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.component.ResourceValueResolver;
import dev.inlay.internal.network.app.DeferredHttpClient;
import dev.inlay.internal.network.app.HttpAppChannel;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import io.netty.channel.ChannelOption;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;

/**
 * The external HTTP services that can be called like an application: by the name of an HTTPEndpoint or by URL. Bodies
 * are streamed in both directions, and redirects are returned to the caller. The headers in a manifest replace the
 * caller's. Unlike Dapr, the application's API token is never sent to a URL that a caller chooses.
 *
 * <p>Thread-safe.
 */
public final class HttpEndpoints {

    private static final Logger LOG = LoggerFactory.getLogger(HttpEndpoints.class);

    private final DeferredHttpClient client = new DeferredHttpClient(
            "inlay-endpoints",
            created ->
                    created.option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) ClientTls.CONNECT_TIMEOUT.toMillis()));
    private final Mono<HttpClient> urlClient = Mono.fromSupplier(() -> ClientTls.DEFAULT.apply(client.get()))
            .subscribeOn(Schedulers.boundedElastic())
            .cache();
    private final UnaryOperator<AppChannel> pipeline;
    private volatile Map<String, AppChannel> byName = Map.of();

    /** @param pipeline wraps every call with the middleware of the Configuration ({@code appHttpPipeline}) */
    HttpEndpoints(UnaryOperator<AppChannel> pipeline) {
        this.pipeline = pipeline;
    }

    /** Replaces the endpoints. Calls in progress are not affected. */
    void update(List<HttpEndpointManifest> manifests, ResourceValueResolver values) {
        Map<String, AppChannel> next = new LinkedHashMap<>();
        for (HttpEndpointManifest manifest : manifests) {
            HttpEndpoint endpoint = new HttpEndpoint(manifest, values, client.get());
            next.put(manifest.name(), pipeline.apply(endpoint::invoke));
            LOG.info("HTTPEndpoint {} can be called", manifest.name());
        }
        byName = next;
    }

    /** No endpoints by name. URLs can still be called. */
    public static HttpEndpoints none() {
        return new HttpEndpoints(UnaryOperator.identity());
    }

    /** The names of the endpoints, in the order of their manifests. */
    public List<String> names() {
        return List.copyOf(byName.keySet());
    }

    /** The channel for an endpoint's name or a URL; null if the target is neither. */
    @Nullable AppChannel find(String target) {
        AppChannel named = byName.get(target);
        if (named != null) {
            return named;
        }
        String lower = target.toLowerCase(Locale.ROOT);
        if (!lower.startsWith("http://") && !lower.startsWith("https://")) {
            return null;
        }
        URI url = HttpEndpointManifest.parse(target);
        if (url == null) {
            throw InlayException.of(InvokeError.FAILED, target, "invalid URL (expected: http or https, host and path)");
        }
        return pipeline.apply(request -> urlClient.flatMap(ready -> send(ready, url, request)));
    }

    /** Sends a request to a URL, followed by the path and query of the request. */
    static Mono<InvokeResponse> send(HttpClient client, URI baseUrl, InvokeRequest request) {
        String path = baseUrl.getRawPath().isEmpty() ? "" : baseUrl.getRawPath().substring(1) + "/";
        InvokeRequest full = request.withMethod(path + request.method());
        String url = baseUrl.getScheme() + "://" + baseUrl.getRawAuthority() + full.pathAndQuery();
        return HttpAppChannel.exchange(client, baseUrl, full)
                .onErrorMap(error -> new InlayException(
                        InvokeError.FAILED,
                        InvokeError.FAILED.text(
                                request.appId(), request.verb() + " \"" + url + "\": " + ClientTls.reason(error)),
                        error));
    }

    /** Closes the connections after the calls in progress. */
    public Mono<Void> close() {
        return client.close();
    }
}
