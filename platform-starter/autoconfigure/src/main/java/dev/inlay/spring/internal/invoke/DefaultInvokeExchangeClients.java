package dev.inlay.spring.internal.invoke;

import dev.inlay.spring.invoke.InvokeExchange;
import dev.inlay.spring.invoke.InvokeExchangeClients;
import org.springframework.core.env.PropertyResolver;
import org.springframework.web.service.invoker.HttpServiceProxyFactory;

/**
 * @param adapters creates the HTTP clients that send the requests
 * @param properties resolves placeholders in app ids and paths
 */
record DefaultInvokeExchangeClients(ExchangeAdapterFactory adapters, PropertyResolver properties)
        implements InvokeExchangeClients {

    @Override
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
