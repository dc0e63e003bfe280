package dev.inlay.spring.invoke;

import dev.inlay.invoke.InvokeClient;
import dev.inlay.spring.internal.invoke.GuardedExchange;
import dev.inlay.spring.internal.invoke.InvokeHttpConnector;
import dev.inlay.spring.internal.invoke.WebClientObservation;
import org.springframework.web.reactive.function.client.ClientRequest;
import org.springframework.web.reactive.function.client.ClientResponse;
import org.springframework.web.reactive.function.client.ExchangeFilterFunction;
import org.springframework.web.reactive.function.client.ExchangeFunction;
import org.springframework.web.reactive.function.client.ExchangeFunctions;
import org.springframework.web.reactive.function.client.ExchangeStrategies;
import reactor.core.publisher.Mono;

/**
 * A {@code WebClient} filter that sends requests with the scheme {@code inlay} to other applications. A request to
 * {@code inlay://order-service/neworder} goes to an instance of the application {@code order-service}. The host is the
 * app id ({@code id} or {@code id.namespace}), without user and port. Requests with other schemes are not changed.
 *
 * <p>Spring Boot's {@code WebClient.Builder} bean contains this filter. Add it to other clients with
 * {@code WebClient.builder().filter(filter)}, after all filters that modify requests.
 */
public final class InvokeExchangeFilter implements ExchangeFilterFunction {

    /** The URI scheme for requests to applications. */
    public static final String SCHEME = "inlay";

    private final ExchangeFunction invokeExchange;

    /**
     * Creates a filter. The starter also provides one as a bean.
     *
     * @param invoke the client that sends the requests to other applications
     * @param strategies the codecs for request and response bodies
     */
    public InvokeExchangeFilter(InvokeClient invoke, ExchangeStrategies strategies) {
        this.invokeExchange = ExchangeFunctions.create(new InvokeHttpConnector(invoke), strategies);
    }

    @Override
    public Mono<ClientResponse> filter(ClientRequest request, ExchangeFunction next) {
        return GuardedExchange.of(
                SCHEME.equalsIgnoreCase(request.url().getScheme())
                        ? WebClientObservation.complete(invokeExchange.exchange(request))
                        : next.exchange(request));
    }
}
