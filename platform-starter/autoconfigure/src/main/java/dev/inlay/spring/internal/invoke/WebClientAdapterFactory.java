package dev.inlay.spring.internal.invoke;

import dev.inlay.invoke.InvokeClient;
import dev.inlay.spring.invoke.InvokeExchangeFilter;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.support.WebClientAdapter;
import org.springframework.web.service.invoker.HttpExchangeAdapter;

/** Creates adapters based on {@link WebClient}. Methods of the interfaces may return reactive types or plain values. */
public final class WebClientAdapterFactory implements ExchangeAdapterFactory {

    private final WebClient client;
    private final @Nullable Duration blockTimeout;

    /**
     * @param builder the common settings of all clients, such as codecs and filters
     * @param invoke sends the requests
     * @param blockTimeout the maximum time that a method with a plain return value blocks; null for no limit
     */
    public WebClientAdapterFactory(WebClient.Builder builder, InvokeClient invoke, @Nullable Duration blockTimeout) {
        this.client = builder.clone()
                .filters(filters -> filters.removeIf(InvokeExchangeFilter.class::isInstance))
                .filter((request, next) -> GuardedExchange.of(WebClientObservation.complete(next.exchange(request))))
                .clientConnector(new InvokeHttpConnector(invoke))
                .build();
        this.blockTimeout = blockTimeout;
    }

    @Override
    public HttpExchangeAdapter create(String appId) {
        WebClientAdapter adapter = WebClientAdapter.create(client.mutate()
                .baseUrl(InvokeExchangeFilter.SCHEME + "://" + appId)
                .build());
        adapter.setBlockTimeout(blockTimeout);
        return adapter;
    }
}
