package dev.inlay.spring.invoke;

import dev.inlay.spring.internal.invoke.ExchangeAdapterFactory;
import org.springframework.core.env.PropertyResolver;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/**
 * Creates clients for {@link InvokeExchange} interfaces. Use it for interfaces that are not detected automatically.
 * This class is thread-safe.
 */
public final class InvokeExchangeClients {

    private final ExchangeAdapterFactory adapters;
    private final PropertyResolver properties;

    /**
     * @param adapters creates the HTTP clients that send the requests
     * @param properties resolves placeholders in app ids and paths
     */
    public InvokeExchangeClients(ExchangeAdapterFactory adapters, PropertyResolver properties) {
        this.adapters = adapters;
        this.properties = properties;
    }

    /**
     * Creates a client for the given interface.
     *
     * @throws IllegalArgumentException if the interface is not annotated with {@link InvokeExchange}
     */
    public <T> T create(Class<T> type) {
        InvokeExchange exchange = type.getAnnotation(InvokeExchange.class);
        if (exchange == null) {
            throw new IllegalArgumentException(
                    type.getName() + " has no app id (expected: @InvokeExchange(\"order-service\") on the interface)");
        }
        String appId = properties.resolveRequiredPlaceholders(exchange.value());
        return HttpServiceProxyFactory.builderFor(adapters.create(appId))
                .embeddedValueResolver(properties::resolveRequiredPlaceholders)
                .build()
                .createClient(type);
    }
}
