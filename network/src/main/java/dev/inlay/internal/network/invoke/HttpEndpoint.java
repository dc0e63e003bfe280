package dev.inlay.internal.network.invoke;

import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.component.ResourceValueResolver;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;

/**
 * Calls one HTTPEndpoint. Its secrets are read for the first call, which waits for the secret store. If that fails, the
 * call fails and the next one tries again. A header whose secret does not exist is sent empty, as by Dapr, until it does.
 */
final class HttpEndpoint {

    private static final Logger LOG = LoggerFactory.getLogger(HttpEndpoint.class);

    private final HttpEndpointManifest manifest;
    private final Mono<HttpClient> client;
    private final Mono<ResourceValueResolver.Values> headers;
    private volatile @Nullable String logged;

    HttpEndpoint(HttpEndpointManifest manifest, ResourceValueResolver values, HttpClient shared) {
        this.manifest = manifest;
        UnaryOperator<String> tls = name -> place("clientTLS." + name);
        this.client = values.resolve(manifest.tls(), manifest.secretStore(), tls)
                .publishOn(Schedulers.boundedElastic())
                .map(resolved -> EndpointTls.of(resolved, tls).apply(shared))
                .onErrorMap(this::failure)
                .cacheInvalidateIf(none -> false);
        this.headers = values.resolveExisting(
                        manifest.headers(), manifest.secretStore(), name -> place("headers[" + name + "]"))
                .doOnNext(resolved -> warnOnce(resolved.missing()))
                .onErrorMap(this::failure)
                .cacheInvalidateIf(resolved -> resolved.missing() != null);
    }

    private InlayException failure(Throwable cause) {
        return InlayException.of(InvokeError.FAILED, manifest.name(), ErrorMessages.of(cause));
    }

    private void warnOnce(@Nullable String missing) {
        if (missing != null && !missing.equals(logged)) {
            LOG.warn("{}; the header is sent empty ({})", missing, manifest.source());
        }
        logged = missing;
    }

    private String place(String field) {
        return "http endpoint " + manifest.name() + ": spec." + field;
    }

    Mono<InvokeResponse> invoke(InvokeRequest request) {
        return Mono.zip(client, headers)
                .flatMap(both -> HttpEndpoints.send(
                        both.getT1(),
                        manifest.baseUrl(),
                        withHeaders(request, both.getT2().byName())));
    }

    private static InvokeRequest withHeaders(InvokeRequest request, Map<String, String> headers) {
        if (headers.isEmpty()) {
            return request;
        }
        MessageHeaders.Builder builder = request.headers().toBuilder();
        headers.forEach(builder::set);
        return request.withHeaders(builder.build());
    }
}
