package dev.inlay.internal.pubsub;

import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.PublishRequest;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/** Prepares events that are stored first and published later, with {@link RawPublishClient}. Thread-safe. */
public interface EventPreparation {

    /**
     * Checks an event, and adds its id, time and trace. The result can be published later and several times, and subscribers
     * get the same event. Does not wait for the component.
     *
     * @return fails as {@link PublishClient} does, except for the errors of the broker
     */
    Mono<PublishRequest> prepare(PublishRequest request);

    /** Publishes a prepared event as part of the trace in which it was prepared, possibly by another process. */
    default Mono<Void> inTraceOf(PublishRequest prepared, Supplier<Mono<Void>> publication) {
        return Mono.defer(publication);
    }

    /** A client for values, whose events go to this function, unless they are to be published {@linkplain PublishOptions#immediately at once}. */
    PublishClient withPublisher(Function<PublishRequest, Mono<Void>> publisher);
}
