package dev.inlay.spring.internal.report;

import java.time.Instant;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The rows of the outbox that a broker or a workflow has not accepted. */
public interface UndeliveredMessages {

    /**
     * A row without its payload.
     *
     * @param destination the broker, or the outbox's name for jobs or workflows
     * @param key for a call of a workflow, the id of that workflow
     * @param isDeadLetter whether Inlay has stopped retrying it
     */
    record Message(
            String id,
            String destination,
            String topic,
            String key,
            Instant created,
            String reason,
            boolean isDeadLetter) {}

    /** The oldest ones of each destination. */
    Flux<Message> list();

    /** Delivers a dead letter again. The result is false if there is none with the id. */
    Mono<Boolean> redeliver(String id);

    /** Deletes a message. The result is false if there is no undelivered one with the id. */
    Mono<Boolean> discard(String id);
}
