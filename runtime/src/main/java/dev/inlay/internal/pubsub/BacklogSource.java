package dev.inlay.internal.pubsub;

import dev.inlay.pubsub.BrokerMessage;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;

/** A broker whose waiting messages can be copied to another one. Changes nothing. An empty group is the component's own. */
public interface BacklogSource {

    /** @param expiry when the broker discards the message; null for never */
    record Waiting(BrokerMessage message, @Nullable Instant expiry) {}

    /** The topics in which a consumer group exists. */
    Flux<String> topics(String group);

    /** All topics on a server, also those of other applications. None for a file. */
    default Flux<String> topicsOnServer() {
        return Flux.empty();
    }

    /** All messages that a group has not acknowledged, in their order. They are read as they are requested. */
    Flux<Waiting> waiting(String topic, String group);
}
