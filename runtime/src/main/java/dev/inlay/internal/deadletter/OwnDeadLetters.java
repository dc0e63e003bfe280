package dev.inlay.internal.deadletter;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A broker that can keep a message which cannot be read or routed, although its subscription has no dead letter topic. */
public interface OwnDeadLetters {

    /** The topic of {@link Place#TOPIC}. */
    String TOPIC = "inlay-undeliverable";

    /** Where such a message goes. */
    enum Place {
        /** It is not kept. */
        NONE,
        /** The runtime publishes it as a dead letter of {@link OwnDeadLetters#TOPIC}, which needs no setup and no rights. */
        TOPIC,
        /** Its handler fails with an {@link UndeliverableException}, and the broker does not deliver it again. */
        SERVER
    }

    /**
     * What waits in a topic for the group of dead letters.
     *
     * @param bytes of data and metadata
     */
    record Usage(long messages, long bytes) {}

    /** Empty unless the place is {@link Place#TOPIC}, or the broker keeps dead letters that it cannot count. */
    default Mono<Usage> deadLetterUsage(String topic) {
        return Mono.empty();
    }

    /** Does not change. */
    Place undeliverablePlace();

    /** The place that any broker has. */
    static Place placeOf(@Nullable Object broker) {
        return broker instanceof OwnDeadLetters own ? own.undeliverablePlace() : Place.NONE;
    }
}
