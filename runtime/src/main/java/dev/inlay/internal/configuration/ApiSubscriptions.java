package dev.inlay.internal.configuration;

import dev.inlay.configuration.ConfigurationItem;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Subscriptions as Dapr's APIs have them: with an id, without the current items, and with a change for every write. Thread-safe. */
public interface ApiSubscriptions {

    /** Changed items of the subscription with this id. */
    record Update(String id, Map<String, ConfigurationItem> items) {}

    /** A subscription that lasts as long as the result. The first update has no items. */
    Flux<Update> stream(String store, List<String> keys, Map<String, String> metadata);

    /** Ends the stream with this id. False if there is none. */
    boolean endStream(String id);

    /**
     * Sends the changes to the application's route {@code /configuration/STORE/KEY}, while it is healthy.
     *
     * @param expectsApplication whether there will be an application to call, even if it has not started yet
     * @return the id of the subscription
     */
    Mono<String> deliver(String store, List<String> keys, Map<String, String> metadata, boolean expectsApplication);

    /** Ends what {@link #deliver} has begun. */
    Mono<Void> endDelivery(String store, String id);
}
