package dev.inlay.internal.network.app;

import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import io.netty.resolver.DefaultAddressResolverGroup;
import java.net.URI;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;

/** Connections to an application that speaks HTTP/2 without TLS. Thread-safe. */
final class Http2Connections implements AppConnections {

    private final DeferredHttpClient client;

    Http2Connections(String name, int maxConnections, Supplier<URI> application) {
        this.client = new DeferredHttpClient(name, maxConnections, plain -> {
            HttpClient http2 = plain.protocol(HttpProtocol.H2C)
                    .http2Settings(settings -> settings.maxHeaderListSize(PoolLimits.MAX_HEADER_BYTES));
            return AppConnections.needsDns(application.get())
                    ? http2
                    : http2.resolver(DefaultAddressResolverGroup.INSTANCE);
        });
    }

    @Override
    public Mono<InvokeResponse> exchange(URI target, InvokeRequest request) {
        return HttpAppChannel.exchange(client.get(), target, request);
    }

    @Override
    public Mono<Void> close() {
        return client.close();
    }
}
