package dev.inlay.spring.internal.invoke;

import dev.inlay.spring.invoke.InvokeExchange;
import org.springframework.web.service.invoker.HttpExchangeAdapter;

/** Creates the HTTP client that an {@link InvokeExchange} interface sends its requests with. */
@FunctionalInterface
public interface ExchangeAdapterFactory {

    /** Creates an adapter that sends all requests to the application with this app id. */
    HttpExchangeAdapter create(String appId);
}
