package dev.inlay.spring.internal.invoke;

import dev.inlay.spring.invoke.InvokeExchangeFilter;
import io.micrometer.observation.Observation;
import io.micrometer.observation.contextpropagation.ObservationThreadLocalAccessor;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.web.reactive.function.client.ClientRequestObservationContext;
import org.springframework.web.reactive.function.client.ClientResponse;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/**
 * Completes Spring's observation of {@code WebClient} requests that go to an application. Spring would record the
 * scheme and the app id as part of the path, and it records the response in its innermost filter, which
 * {@link InvokeExchangeFilter} bypasses.
 */
public final class WebClientObservation {

    private static final Pattern SCHEME_AND_APP_ID = Pattern.compile("^" + InvokeExchangeFilter.SCHEME + "://[^/]+");

    private WebClientObservation() {}

    /** Adds the path and the response to the observation in the Reactor context, if there is one. */
    public static Mono<ClientResponse> complete(Mono<ClientResponse> exchange) {
        return Mono.deferContextual(context -> {
            ClientRequestObservationContext observation = observationContext(context);
            if (observation == null) {
                return exchange;
            }
            String template = observation.getUriTemplate();
            if (template != null) {
                observation.setUriTemplate(SCHEME_AND_APP_ID.matcher(template).replaceFirst(""));
            }
            return exchange.doOnNext(observation::setResponse);
        });
    }

    private static @Nullable ClientRequestObservationContext observationContext(ContextView context) {
        return context.getOrDefault(ObservationThreadLocalAccessor.KEY, null) instanceof Observation observation
                        && observation.getContext() instanceof ClientRequestObservationContext request
                ? request
                : null;
    }
}
